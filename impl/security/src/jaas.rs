//! JAAS configurations: the value of `sasl.jaas.config`, and files with named sections.
//!
//! Errors name a line but never a word, because any word may be a misplaced password.

use std::collections::BTreeMap;
use std::iter::Peekable;
use std::str::Chars;

use bellwether_java::text;

use crate::SecurityError;
use crate::settings::{Result, Settings, read_file, wrong};

/// One entry: `CLASS FLAG NAME=VALUE …;`.
#[derive(Clone, Debug)]
pub struct LoginModule {
    /// The Java class.
    pub class: String,
    /// Its options.
    pub options: Settings,
    /// The options `user_NAME`, with their passwords exactly as written.
    pub(crate) users: Vec<(String, crate::Secret)>,
    /// The option `password`, exactly as written.
    pub(crate) password: Option<crate::Secret>,
}

/// The sections of a file, by name.
pub type Sections = BTreeMap<String, Vec<LoginModule>>;

/// Reads the entries in the value of a setting.
pub fn inline(name: &str, text: &str) -> Result<Vec<LoginModule>> {
    let mut lexer = Lexer::new(text);
    match lexer.modules(None) {
        Ok(modules) if modules.is_empty() => Err(wrong(name, "it has no login module")),
        outcome => outcome.map_err(|why| wrong(name, why)),
    }
}

/// Reads the value of a setting that has only options `user_NAME="PASSWORD"`.
pub fn users(name: &str, options: &str) -> Result<Vec<(String, crate::Secret)>> {
    Ok(inline(name, &format!("users required {options};"))?.into_iter().flat_map(|module| module.users).collect())
}

/// Reads the file that a setting names.
pub fn file(name: &str, path: &str) -> Result<Sections> {
    sections(&text::decode(&read_file(name, path)?)).map_err(|why| SecurityError(format!("{path}: {why}")))
}

/// The file that the JVM's options name, as in `KAFKA_OPTS`.
pub fn path_in(options: &str) -> Option<&str> {
    let path = |option| str::trim_matches(option, ['"', '\'']).strip_prefix("-Djava.security.auth.login.config=");
    // For Java, a second equals sign means that no other file counts.
    let path = options.split_whitespace().rev().find_map(path)?.trim_start_matches(['=', '"', '\'']);
    Some(path.strip_prefix("file:").unwrap_or(path))
}

/// Reads the text of a file.
pub fn sections(text: &str) -> Result<Sections, String> {
    text::check_file(text).map_err(|(line, why)| format!("line {line}: {why}"))?;
    let mut lexer = Lexer::new(text);
    lexer.sections().map_err(|why| format!("line {}: {why}", lexer.line))
}

/// A value in quotes, as these configurations need it.
pub fn quoted(value: &str) -> String {
    format!("\"{}\"", value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('\r', "\\r"))
}

#[derive(PartialEq)]
enum Token {
    Word(String),
    Sign(char),
    End,
}

struct Lexer<'a> {
    rest: Peekable<Chars<'a>>,
    line: usize,
    /// False in a section for another program, such as ZooKeeper's `Client`.
    are_values_used: bool,
}

type Parsed<T> = Result<T, &'static str>;

impl Lexer<'_> {
    fn new(text: &str) -> Lexer<'_> {
        Lexer { rest: text.chars().peekable(), line: 1, are_values_used: true }
    }

    fn sections(&mut self) -> Parsed<Sections> {
        let mut sections = Sections::new();
        loop {
            match self.next()? {
                Token::End => return Ok(sections),
                Token::Sign(';') => {}
                Token::Word(name) if self.next()? == Token::Sign('{') => {
                    self.are_values_used = name.ends_with("KafkaServer") || name == "KafkaClient";
                    if sections.insert(name, self.modules(Some('}'))?).is_some() {
                        return Err("a section with this name exists already");
                    }
                }
                _ => return Err("expected a section, as in KafkaServer { … };"),
            }
        }
    }

    fn modules(&mut self, closing: Option<char>) -> Parsed<Vec<LoginModule>> {
        let mut modules = Vec::new();
        loop {
            match self.next()? {
                Token::Word(class) => modules.push(self.module(class)?),
                token if token == closing.map_or(Token::End, Token::Sign) => return Ok(modules),
                Token::End => return Err("a section is not closed"),
                Token::Sign(_) => return Err("expected the class of a login module"),
            }
        }
    }

    fn module(&mut self, class: String) -> Parsed<LoginModule> {
        let flags = ["required", "requisite", "sufficient", "optional"];
        if !matches!(self.next()?, Token::Word(flag) if flags.iter().any(|known| flag.eq_ignore_ascii_case(known))) {
            return Err("the class of a login module must be followed by a flag, such as required");
        }
        let mut options = BTreeMap::new();
        loop {
            match self.next()? {
                Token::Sign(';') => break,
                Token::Word(name) => match (self.next()?, self.next()?) {
                    (Token::Sign('='), Token::Word(value)) => {
                        let is_invalid = text::has_invalid_bytes(&name) || text::has_invalid_bytes(&value);
                        if is_invalid && self.are_values_used {
                            return Err("an option is not valid UTF-8: save the file as UTF-8");
                        }
                        options.insert(name, value);
                    }
                    _ => return Err("an option must have the form name=\"value\""),
                },
                _ => return Err("a login module must end with a semicolon"),
            }
        }
        let secret = |value: &String| crate::Secret::new(value.as_str());
        let user = |(name, value): (&String, &String)| Some((name.strip_prefix("user_")?.to_owned(), secret(value)));
        let (users, password) = (options.iter().filter_map(user).collect(), options.get("password").map(secret));
        Ok(LoginModule { class, options: options.into_iter().collect(), users, password })
    }

    fn char(&mut self) -> Option<char> {
        let next = self.rest.next();
        self.line += usize::from(next == Some('\n'));
        next
    }

    fn next(&mut self) -> Parsed<Token> {
        let is_word = |c: &char| !c.is_whitespace() && !"{};=\"'/".contains(*c);
        loop {
            match self.char() {
                None => return Ok(Token::End),
                Some(c) if c.is_whitespace() => {}
                Some('/') if self.rest.next_if_eq(&'*').is_some() => {
                    while !(self.char().ok_or("a comment is not closed")? == '*'
                        && self.rest.next_if_eq(&'/').is_some())
                    {}
                }
                // As in Java's StreamTokenizer, a single slash starts a comment.
                Some('/') => while self.rest.next_if(|c| !"\r\n".contains(*c)).is_some() {},
                Some(quote @ ('"' | '\'')) => return self.string(quote).map(Token::Word),
                Some(c) if is_word(&c) => {
                    let rest = std::iter::from_fn(|| self.rest.next_if(is_word));
                    return Ok(Token::Word(std::iter::once(c).chain(rest).collect()));
                }
                Some(sign) => return Ok(Token::Sign(sign)),
            }
        }
    }

    fn string(&mut self, quote: char) -> Parsed<String> {
        let mut text = String::new();
        loop {
            match self.rest.next_if(|c| !"\r\n".contains(*c)).ok_or("a quote is not closed")? {
                c if c == quote => return Ok(text),
                '\\' => text.push(match self.char().ok_or("a quote is not closed")? {
                    'n' => '\n',
                    'r' => '\r',
                    't' => '\t',
                    other => other,
                }),
                c => text.push(c),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_may_have_comments_any_line_ends_and_both_kinds_of_quotes() {
        let text = "// users\r\nKafkaServer {\r\n a.PlainLoginModule REQUIRED /* x; */\r\n username=admin \
                    user_a='p;/ \"' user_b-c=\" \\\"q\\\\\";\r\n b.Scram optional;\r\n};\r\nClient { c required; }";
        let found = sections(text).unwrap();
        let server = &found["KafkaServer"];
        assert_eq!((server.len(), found.len(), server[0].options.get("username")), (2, 2, Some("admin")));
        let users: Vec<_> = server[0].users.iter().map(|(name, secret)| (name.as_str(), secret.expose())).collect();
        assert_eq!(users, [("a", &b"p;/ \""[..]), ("b-c", b" \"q\\")]);
    }

    #[test]
    fn latin_1_is_an_error_only_in_an_option_that_is_used() {
        let unused = text::decode(b"// f\xfcr alle\nClient { m required password=\"gr\xfcn\"; };");
        assert!(sections(&unused).is_ok());
        let used = text::decode(b"KafkaServer {\n m required password=\"gr\xfcn\"; };");
        assert_eq!(sections(&used).unwrap_err(), "line 2: an option is not valid UTF-8: save the file as UTF-8");
    }

    #[test]
    fn any_password_survives_quoting() {
        let password = " a\"b\\c\n;/*'";
        let module = inline("x", &format!("m required password={};", quoted(password))).unwrap().remove(0);
        assert!(!format!("{module:?}").contains("a\\\"b"));
        assert_eq!(module.password.unwrap().expose(), password.as_bytes());
    }

    #[test]
    fn errors_have_a_line_and_no_word_of_the_text() {
        for (text, why) in [
            ("S {\n m required password=\"hunter2\"\n}", "line 3: a login module must end with a semicolon"),
            ("S { m required hunter2; };", "line 1: an option must have the form name=\"value\""),
            ("S { m required\n password=\"hunter2; };\n", "line 2: a quote is not closed"),
            ("S { m required; ", "line 1: a section is not closed"),
            ("hunter2", "line 1: expected a section, as in KafkaServer { … };"),
        ] {
            assert_eq!(sections(text).unwrap_err(), why);
        }
    }
}
