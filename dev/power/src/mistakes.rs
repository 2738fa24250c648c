//! Proposes mistakes for a source file, as `cargo mutants` does, and also the omission of a statement.
//!
//! A mistake wraps the code that it replaces, so that it can be switched on at run time.

use std::collections::BTreeMap;
use std::ops::Range;

use syn::spanned::Spanned;
use syn::visit::{self, Visit};
use syn::{Attribute, BinOp, Block, Expr, ReturnType, Signature, Stmt, UnOp};

/// A description quotes at most this many characters of code.
const QUOTED: usize = 70;

#[derive(Clone, Debug)]
pub struct Mistake {
    /// The file, the function and the change. The name stays the same when other code changes.
    pub name: String,
    pub file: String,
    pub line: usize,
    /// The byte ranges of the code that the mistake replaces, and of the function around it.
    pub code: Range<usize>,
    pub function: Range<usize>,
    change: Change,
}

#[derive(Clone, Debug)]
enum Change {
    /// An expression is replaced by this one.
    Replace(String),
    /// A statement is not run.
    Omit,
    /// A function returns this at once.
    Return(String),
}

impl Mistake {
    /// The text to insert before and after the mistake's code, given the condition that switches the mistake on.
    pub fn wrapping(&self, is_on: &str) -> (String, &'static str) {
        match &self.change {
            Change::Replace(wrong) => (format!("(if {is_on} {{ {wrong} }} else {{ "), " })"),
            Change::Omit => (format!("(if !{is_on} {{ "), "; })"),
            Change::Return(value) => (format!("if {is_on} {{ return {value}; }}"), ""),
        }
    }
}

/// All mistakes that can be made in a file, outside of its tests and constants.
pub fn propose(file: &str, source: &str) -> syn::Result<Vec<Mistake>> {
    let mut finder = Finder { file, source, function: None, counts: BTreeMap::new(), found: Vec::new() };
    finder.visit_file(&syn::parse_file(source)?);
    Ok(finder.found)
}

struct Finder<'a> {
    file: &'a str,
    source: &'a str,
    /// The name and the bytes of the function that is being visited.
    function: Option<(String, Range<usize>)>,
    counts: BTreeMap<String, usize>,
    found: Vec<Mistake>,
}

fn is_conditional(attributes: &[Attribute]) -> bool {
    attributes.iter().any(|attribute| attribute.path().is_ident("cfg") || attribute.path().is_ident("test"))
}

/// Whether an operand of `&&` binds a name, so that the expression cannot be wrapped.
fn binds(expression: &Expr) -> bool {
    match expression {
        Expr::Let(_) => true,
        Expr::Binary(binary) => binds(&binary.left) || binds(&binary.right),
        _ => false,
    }
}

impl<'a> Finder<'a> {
    fn text(&self, node: &impl Spanned) -> &'a str {
        &self.source[node.span().byte_range()]
    }

    fn quoted(&self, node: &impl Spanned) -> String {
        let words = self.text(node).split_whitespace().collect::<Vec<_>>().join(" ");
        format!("`{}`", words.chars().take(QUOTED).chain(words.chars().nth(QUOTED).map(|_| '…')).collect::<String>())
    }

    fn add(&mut self, code: Range<usize>, what: &str, change: Change) {
        let Some((function, bytes)) = self.function.clone() else { return };
        let name = format!("{}, {function}: {what}", self.file);
        let name = match *self.counts.entry(name.clone()).and_modify(|count| *count += 1).or_insert(1) {
            1 => name,
            count => format!("{name} ({count})"),
        };
        let line = self.source[..code.start].matches('\n').count() + 1;
        self.found.push(Mistake { name, file: self.file.to_owned(), line, code, function: bytes, change });
    }

    fn function(&mut self, attributes: &[Attribute], signature: &Signature, body: &Block) {
        // Functions that check invariants are part of the test, not of the broker.
        if is_conditional(attributes)
            || signature.constness.is_some()
            || signature.ident.to_string().contains("invariant")
        {
            return;
        }
        let outer = self.function.replace((signature.ident.to_string(), body.span().byte_range()));
        let returned = match &signature.output {
            ReturnType::Default => "()",
            ReturnType::Type(_, returned) => self.text(returned),
        };
        let values: &[&str] = match returned {
            "()" => &["()"],
            "bool" => &["true", "false"],
            "i16" | "i32" | "i64" | "u32" | "u64" | "usize" | "Millis" => &["0", "1"],
            "String" => &["String::new()"],
            _ if returned.starts_with("Option<") => &["None"],
            _ if returned.starts_with("Vec<") => &["Vec::new()"],
            _ if returned.starts_with("Result<(),") || returned.ends_with("Result<()>") => &["Ok(())"],
            _ => &[],
        };
        let start = body.span().byte_range().start + 1;
        for value in values {
            self.add(start..start, &format!("return {value} at once"), Change::Return((*value).to_owned()));
        }
        self.visit_block(body);
        self.function = outer;
    }
}

impl<'ast> Visit<'ast> for Finder<'_> {
    fn visit_item_mod(&mut self, module: &'ast syn::ItemMod) {
        if !is_conditional(&module.attrs) {
            visit::visit_item_mod(self, module);
        }
    }

    fn visit_item_impl(&mut self, block: &'ast syn::ItemImpl) {
        if !is_conditional(&block.attrs) {
            visit::visit_item_impl(self, block);
        }
    }

    fn visit_item_const(&mut self, _: &'ast syn::ItemConst) {}

    fn visit_type(&mut self, _: &'ast syn::Type) {}

    fn visit_item_fn(&mut self, function: &'ast syn::ItemFn) {
        self.function(&function.attrs, &function.sig, &function.block);
    }

    fn visit_impl_item_fn(&mut self, function: &'ast syn::ImplItemFn) {
        self.function(&function.attrs, &function.sig, &function.block);
    }

    fn visit_stmt(&mut self, statement: &'ast Stmt) {
        if let Stmt::Expr(
            expression @ (Expr::Assign(_) | Expr::Call(_) | Expr::MethodCall(_) | Expr::Try(_)),
            Some(_),
        ) = statement
        {
            self.add(expression.span().byte_range(), &format!("omit {}", self.quoted(expression)), Change::Omit);
        }
        visit::visit_stmt(self, statement);
    }

    fn visit_expr_unary(&mut self, unary: &'ast syn::ExprUnary) {
        if let UnOp::Not(_) | UnOp::Neg(_) = unary.op
            && !matches!(*unary.expr, Expr::Lit(_))
        {
            let what = format!("drop the {} of {}", self.text(&unary.op), self.quoted(unary));
            self.add(unary.span().byte_range(), &what, Change::Replace(self.text(&unary.expr).to_owned()));
        }
        visit::visit_expr_unary(self, unary);
    }

    fn visit_expr_binary(&mut self, binary: &'ast syn::ExprBinary) {
        let others: &[&str] = match binary.op {
            _ if binds(&binary.left) || binds(&binary.right) => &[],
            BinOp::Eq(_) => &["!="],
            BinOp::Ne(_) => &["=="],
            BinOp::Lt(_) => &["<=", ">"],
            BinOp::Le(_) => &["<", ">"],
            BinOp::Gt(_) => &[">=", "<"],
            BinOp::Ge(_) => &[">", "<"],
            BinOp::And(_) => &["||"],
            BinOp::Or(_) => &["&&"],
            BinOp::Add(_) => &["-"],
            BinOp::Sub(_) | BinOp::Mul(_) => &["+"],
            BinOp::Div(_) => &["*"],
            BinOp::AddAssign(_) => &["-="],
            BinOp::SubAssign(_) => &["+="],
            BinOp::BitOrAssign(_) => &["&="],
            BinOp::BitAndAssign(_) => &["|="],
            _ => &[],
        };
        for other in others {
            let wrong = format!("({}) {other} ({})", self.text(&binary.left), self.text(&binary.right));
            let what = format!("{other} for {} in {}", self.text(&binary.op), self.quoted(binary));
            self.add(binary.span().byte_range(), &what, Change::Replace(wrong));
        }
        visit::visit_expr_binary(self, binary);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_constants_and_bindings_get_no_mistakes() {
        let source = "const A: u8 = 1 + 1;\nfn f(a: u8) -> bool { g(); g(); if let B = a && !c() {} a == 1 }\n#[cfg(test)] mod tests { fn t() { g(); } }";
        let names: Vec<String> = propose("x", source).unwrap().into_iter().map(|mistake| mistake.name).collect();
        let expected = [
            "return true at once",
            "return false at once",
            "omit `g()`",
            "omit `g()` (2)",
            "drop the ! of `!c()`",
            "!= for == in `a == 1`",
        ];
        assert_eq!(names, expected.map(|what| format!("x, f: {what}")));
    }
}
