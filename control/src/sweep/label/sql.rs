//! Finds the verb and the table of SQL statements. It reads tokens and parentheses, and knows no grammar, so the start of
//! a statement in any dialect is enough. Literals and comments are dropped first.

use std::collections::BTreeSet;

use super::frames::take;
use super::{Action, Statement, hash};

/// The verbs that are named without a table, and write no rows.
const PLAIN: &str = "ALTER ANALYZE CLOSE CREATE DEALLOCATE DECLARE DESCRIBE DISCARD DROP EXPLAIN FETCH GRANT LISTEN LOCK \
    MOVE NOTIFY PREPARE REFRESH RELEASE RESET SAVEPOINT SET SHOW UNLISTEN UNLOCK USE VACUUM VALUES";
const WRITES: &str = "INSERT UPDATE DELETE MERGE REPLACE UPSERT";
/// The verbs that are looked for in an unknown protocol.
const COMMON: &str = "INSERT MERGE UPDATE DELETE SELECT CREATE BEGIN COMMIT ROLLBACK";
/// Words that may stand before a table.
const MODIFIERS: &str = "INTO ONLY IGNORE LOW_PRIORITY HIGH_PRIORITY DELAYED LATERAL TABLE";
/// Parts of the names of functions and columns that hold a time.
const TIMES: &str = "now timestamp time date interval at until after expires expiry deadline due lease";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    Postgres,
    MySql,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Token<'a> {
    Word(&'a [u8]),
    Quoted(&'a [u8]),
    Value,
    Sign(u8),
}

impl<'a> Token<'a> {
    fn is(self, words: &str) -> bool {
        matches!(self, Token::Word(own) if words.split(' ').any(|word| word.as_bytes().eq_ignore_ascii_case(own)))
    }

    fn name(self) -> Option<&'a str> {
        if let Token::Word(name) | Token::Quoted(name) = self { str::from_utf8(name).ok() } else { None }
    }
}

fn is_letter(byte: &u8) -> bool {
    byte.is_ascii_alphanumeric() || *byte == b'_' || !byte.is_ascii()
}

/// Consumes text up to and with `end`, and returns what came before that.
fn until<'a>(text: &mut &'a [u8], end: &[u8], has_escapes: bool) -> &'a [u8] {
    let mut at = 0;
    while let Some(rest @ [first, ..]) = text.get(at..) {
        match rest.strip_prefix(end) {
            Some([b'\'', ..]) if end == b"'" => at += 2,
            Some(_) => break,
            None => at += if has_escapes && *first == b'\\' { 2 } else { 1 },
        }
    }
    let inside = take(text, at);
    take(text, end.len());
    inside
}

fn skip_comment(text: &mut &[u8], nests: bool) {
    let mut depth = 0;
    loop {
        let length;
        (depth, length) = match text {
            [b'/', b'*', ..] if nests || depth == 0 => (depth + 1, 2),
            [b'*', b'/', ..] => (depth - 1, 2),
            _ => (depth, 1),
        };
        if take(text, length).is_empty() || depth == 0 {
            return;
        }
    }
}

fn tokens(mut text: &[u8], dialect: Dialect) -> Vec<Token<'_>> {
    let (mut tokens, is_mysql) = (Vec::<Token>::new(), dialect == Dialect::MySql);
    while let [first, rest @ ..] = text {
        let word = || 1 + rest.iter().take_while(|byte| is_letter(byte)).count();
        match (first, rest.first()) {
            (b'/', Some(b'*')) => skip_comment(&mut text, !is_mysql),
            (b'-', Some(b'-')) => _ = until(&mut text, b"\n", false),
            (b'#', _) if is_mysql => _ = until(&mut text, b"\n", false),
            (b'\'' | b'"' | b'`', _) => {
                let is_value = *first == b'\'' || (is_mysql && *first == b'"');
                let has_prefix = is_value && tokens.pop_if(|last| last.is("E")).is_some();
                text = rest;
                let inside = until(&mut text, &[*first], has_prefix || (is_value && is_mysql));
                tokens.push(if is_value { Token::Value } else { Token::Quoted(inside) });
            }
            (b'$', _) if !is_mysql && text.get(word()) == Some(&b'$') => {
                let tag = take(&mut text, word() + 1);
                until(&mut text, tag, false);
                tokens.push(Token::Value);
            }
            _ if is_letter(first) => {
                let word = Token::Word(take(&mut text, word()));
                tokens.push(if first.is_ascii_digit() || word.is("TRUE FALSE NULL") { Token::Value } else { word });
            }
            _ => {
                tokens.extend((!first.is_ascii_whitespace()).then_some(Token::Sign(*first)));
                text = rest;
            }
        }
    }
    tokens
}

/// The statements of a text, at least one. With `is_cut`, the text is only the start of a longer one.
pub(super) fn statements(text: &[u8], dialect: Dialect, is_cut: bool) -> Vec<Statement> {
    let tokens = tokens(text, dialect);
    let each = tokens.split(|token| *token == Token::Sign(b';')).filter(|tokens| !tokens.is_empty());
    let mut all = Vec::from_iter(each.map(|tokens| statement(tokens).unwrap_or_else(Statement::unread)));
    match all.last_mut() {
        None if is_cut => all.push(Statement::unread()),
        None => all.push(Statement::new("ping", "", Action::Other)),
        // Its end may make it an upsert, or have more statements.
        Some(last) if is_cut && last.writes() => last.action = Action::Opaque,
        Some(_) => {}
    }
    all
}

/// The first statement in the bytes of an unknown protocol.
pub(super) fn in_unknown_protocol(bytes: &[u8]) -> Option<Statement> {
    let verb = first_verb(bytes)?;
    let at = bytes.windows(verb.len()).position(|own| own.eq_ignore_ascii_case(verb.as_bytes()))?;
    // The dialect's rules for literals are not known, so the text ends before the first.
    let is_end = |byte: &u8| b"'$\\#".contains(byte) || !(byte.is_ascii_graphic() || byte.is_ascii_whitespace());
    let text = bytes.get(at..)?.split(is_end).next()?;
    statements(text, Dialect::Postgres, false).into_iter().next()
}

/// A statement begins after bytes that are not text. Its length may happen to be one printable byte before it.
fn first_verb(bytes: &[u8]) -> Option<&'static str> {
    let texts = bytes.split(|byte| !byte.is_ascii_graphic() && !byte.is_ascii_whitespace());
    let mut starts = texts.flat_map(|text| [Some(text), text.get(1..)]).flatten();
    starts.find_map(|text| {
        let mut words = text.split(|byte| byte.is_ascii_whitespace() || b";(".contains(byte));
        let first = words.find(|word| !word.is_empty())?;
        COMMON.split(' ').find(|verb| verb.as_bytes().eq_ignore_ascii_case(first))
    })
}

/// The tokens from the first of these words on that is outside parentheses.
fn outermost<'a>(tokens: &'a [Token<'a>], words: &str) -> Option<&'a [Token<'a>]> {
    let mut depth = 0;
    let at = tokens.iter().position(|token| {
        depth += i32::from(*token == Token::Sign(b'(')) - i32::from(*token == Token::Sign(b')'));
        depth <= 0 && token.is(words)
    })?;
    tokens.get(at..)
}

/// The table after the first token, without its schema.
fn table<'a>(tokens: &[Token<'a>]) -> Option<&'a str> {
    let mut rest = tokens.iter().skip(1).skip_while(|token| token.is(MODIFIERS));
    let mut name = rest.next()?.name()?;
    while rest.next() == Some(&Token::Sign(b'.')) {
        name = rest.next()?.name()?;
    }
    Some(name)
}

/// The table of a query, or else that of its first subquery, or else the function that it calls.
fn source<'a>(main: &'a [Token<'a>], all: &'a [Token<'a>]) -> Option<&'a str> {
    let is_cte = |name: &str| {
        all.windows(3).any(|own| matches!(own, [a, b, Token::Sign(b'(')] if a.name() == Some(name) && b.is("AS")))
    };
    let inner = || all.iter().enumerate().filter(|(_, one)| one.is("FROM")).find_map(|(at, _)| table(all.get(at..)?));
    let function = || table(main).filter(|_| main.get(2) == Some(&Token::Sign(b'(')));
    outermost(main, "FROM").and_then(table).filter(|name| !is_cte(name)).or_else(inner).or_else(function)
}

/// What has been read inside one pair of parentheses.
#[derive(Default)]
struct Level {
    /// Whether the current condition has `<` or `>`, and a time.
    compares: bool,
    has_time: bool,
    /// Whether any part has a time. The whole then counts as one, as in `coalesce(retry_at, 0)`.
    has_any_time: bool,
}

/// Whether a condition has `<` or `>` next to something that is named like a time.
fn compares_time(tokens: &[Token]) -> bool {
    let is_time =
        |name: &str| name.ends_with("At") || name.split('_').any(|part| Token::Word(part.as_bytes()).is(TIMES));
    let start = tokens.iter().position(|token| token.is("WHERE")).unwrap_or(tokens.len());
    let is_sign = |token: &Token| matches!(token, Token::Sign(b'<' | b'>' | b'-' | b'@' | b'#'));
    let (mut level, mut outer) = (Level::default(), Vec::new());
    tokens.split_at(start).1.chunk_by(|a, b| is_sign(a) && is_sign(b)).any(|piece| {
        let mut is_a_time = false;
        match piece {
            [Token::Sign(b'<' | b'>')] => level.compares = true,
            [Token::Sign(b'(')] => outer.push(std::mem::take(&mut level)),
            [Token::Sign(b')')] => (is_a_time, level) = (level.has_any_time, outer.pop().unwrap_or_default()),
            [end] if *end == Token::Sign(b',') || end.is("AND OR ORDER LIMIT RETURNING SET SELECT WHERE") => {
                (level.compares, level.has_time) = (false, false);
            }
            _ => is_a_time = piece.iter().filter_map(|token| token.name()).any(is_time),
        }
        level.has_time |= is_a_time;
        level.has_any_time |= is_a_time;
        level.compares && level.has_time
    })
}

/// Whether a query returns totals, and so no work. `min` and `max` may choose the next row.
fn is_aggregate(query: &[Token]) -> bool {
    let columns = query.split(|token| token.is("FROM")).next().unwrap_or_default();
    columns.windows(2).any(|call| matches!(call, [name, Token::Sign(b'(')] if name.is("COUNT SUM AVG")))
        && !query.iter().any(|token| token.is("OVER GROUP"))
}

fn statement(all: &[Token]) -> Option<Statement> {
    let mut main = all.get(all.iter().position(|token| *token != Token::Sign(b'('))?..)?;
    let mut has_inner_write = false;
    if main.first()?.is("WITH") {
        let is_write =
            |own: &[Token]| matches!(own, [Token::Sign(b'('), verb, next] if verb.is(WRITES) && next.name().is_some());
        let inner = main.windows(3).position(is_write).and_then(|at| main.get(at + 1..));
        has_inner_write = inner.is_some();
        let outer = outermost(main, &format!("SELECT {WRITES}"));
        main = outer.filter(|outer| outer.first().is_some_and(|verb| verb.is(WRITES))).or(inner).or(outer)?;
    }
    let verb = main.first()?.name()?.to_ascii_uppercase();
    let has = |words| main.iter().any(|token| token.is(words));
    let (verb, object, action) = match verb.as_str() {
        verb @ "SELECT" => (verb, source(main, all), Action::Other),
        verb @ "INSERT" if !has("UPDATE") => (verb, table(main), Action::Add),
        verb @ ("INSERT" | "UPDATE" | "MERGE" | "REPLACE" | "UPSERT") => (verb, table(main), Action::Change),
        verb @ "DELETE" => (verb, outermost(main, "FROM").and_then(table), Action::Remove),
        verb @ ("CALL" | "COPY" | "TRUNCATE") => (verb, table(main), Action::Opaque),
        verb @ ("DO" | "EXECUTE" | "LOAD" | "XA") => (verb, None, Action::Opaque),
        "BEGIN" | "START" => ("BEGIN", None, Action::Begin),
        "COMMIT" | "END" => ("COMMIT", None, Action::Commit),
        "ROLLBACK" if has("TO") => ("ROLLBACK", Some("to-savepoint"), Action::RollbackToSavepoint),
        "ROLLBACK" | "ABORT" => ("ROLLBACK", None, Action::Rollback),
        verb if main.first()?.is(PLAIN) => return Some(Statement::new(verb, "", Action::Other)),
        _ => return None,
    };
    // The reply counts only the rows of the outer statement.
    let action = if has_inner_write { Action::Opaque } else { action };
    let mut words = BTreeSet::new();
    words.extend(all.iter().filter_map(|token| token.name()).filter(|_| action != Action::RollbackToSavepoint));
    let takes_no_work = action == Action::Remove || (action == Action::Other && is_aggregate(main));
    let (shape, has_timer) = (hash(words), !takes_no_work && compares_time(all));
    Some(Statement { shape, has_timer, is_sql: true, ..Statement::new(verb, object.unwrap_or_default(), action) })
}
