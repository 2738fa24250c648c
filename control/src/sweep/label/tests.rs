//! Conversations in each protocol: whole, byte by byte, and damaged.

use super::sql::Dialect;
use super::*;

/// A request, its reply, and its name followed by the outcomes of writes.
type Exchange = (Vec<u8>, Vec<u8>, &'static str);

pub fn statement(text: &str) -> Statement {
    sql::statements(text.as_bytes(), Dialect::Postgres, false).remove(0)
}

/// Messages of PostgreSQL, each written as its type and its body, and separated by `|`.
fn messages(all: &str) -> Vec<u8> {
    let message =
        |one: &str| [&one.as_bytes()[..1], &(one.len() as u32 + 3).to_be_bytes(), &one.as_bytes()[1..]].concat();
    all.split('|').flat_map(message).collect()
}

/// A packet of MySQL.
fn packet(sequence: u8, body: impl AsRef<[u8]>) -> Vec<u8> {
    [&[body.as_ref().len() as u8, 0, 0, sequence], body.as_ref()].concat()
}

/// Commands of Redis, separated by `|`.
fn commands(all: &str) -> Vec<u8> {
    let command = |words: &str| {
        let head = format!("*{}\r\n", words.split(' ').count());
        words.split(' ').fold(head, |text, word| format!("{text}${}\r\n{word}\r\n", word.len()))
    };
    String::from_iter(all.split('|').map(command)).into_bytes()
}

fn follow(greeting: &[u8], exchanges: &[Exchange], piece: usize) -> Vec<String> {
    let mut labeller = Labeller::default();
    greeting.chunks(piece).for_each(|bytes| labeller.reply(bytes));
    Vec::from_iter(exchanges.iter().map(|(request, reply, _)| {
        request.chunks(piece).for_each(|bytes| labeller.request(bytes));
        let name = labeller.label().map_or("-".into(), |label| label.text);
        reply.chunks(piece).for_each(|bytes| labeller.reply(bytes));
        labeller.end_request();
        let outcomes = labeller.events().into_iter().filter(|(_, event)| *event != Event::Sent);
        outcomes.fold(name, |text, (_, event)| format!("{text} {event:?}"))
    }))
}

fn check(greeting: &[u8], mut exchanges: Vec<Exchange>) {
    for piece in [usize::MAX, 7, 1] {
        assert_eq!(follow(greeting, &exchanges, piece), Vec::from_iter(exchanges.iter().map(|(.., name)| *name)));
    }
    exchanges.retain(|(request, ..)| request.len() < KEPT);
    for nth in 0..exchanges.len() {
        for (at, byte) in (0..12).flat_map(|at| [(at, 0), (at, 0xff)]) {
            let mut damaged = exchanges.clone();
            let (request, reply, _) = &mut damaged[nth];
            [request, reply].into_iter().filter_map(|bytes| bytes.get_mut(at)).for_each(|own| *own = byte);
            assert!(!follow(greeting, &damaged, usize::MAX).concat().contains("secret"));
        }
    }
}

#[test]
fn a_statement_is_named_by_its_verb_and_its_table() {
    for (text, name) in [
        ("/* a /* delete */ b */ -- from x\n insert into \"my app\".\"Charges2\"(id) values (1)", "INSERT-Charges2"),
        ("select 'it''s from secret', E'\\' from secret', $a$ $$ from secret $a$ from t", "SELECT-t"),
        ("SELECT extract(epoch FROM at) FROM ONLY t FOR UPDATE", "SELECT-t"),
        ("SELECT count(*) FROM (SELECT 1 FROM t) x", "SELECT-t"),
        ("WITH due AS (SELECT id FROM a FOR UPDATE) UPDATE outbox SET b = 1 FROM due", "UPDATE-outbox"),
        ("WITH gone AS (DELETE FROM outbox RETURNING *) SELECT * FROM gone", "DELETE-outbox"),
        ("WITH due AS (SELECT (replace(a, b, c)) FROM outbox) SELECT * FROM due", "SELECT-outbox"),
        ("SELECT pg_advisory_lock(7)", "SELECT-pg_advisory_lock"),
        ("ALTER USER shop PASSWORD 'secret'", "ALTER"),
        ("secret", ""),
    ] {
        assert_eq!(statement(text).name(), name);
        assert!((0..text.len()).all(|end| !statement(&text[..end]).name().contains("sec")), "{text}");
    }
    let has_timer = |condition| statement(&format!("SELECT 1 FROM t WHERE {condition}")).has_timer;
    assert!(["now() > x", "coalesce(retry_at, x) < $1", "(a OR x < (now() - $1))"].into_iter().all(has_timer));
    assert!(
        !["tries > 0), 0), (now() - x", "f(tries > 0, now())", "(tries > 0) = f(now())"].into_iter().any(has_timer)
    );
    assert!(!statement("SELECT count(*) FROM t WHERE retry_at < now()").has_timer);
    assert!(["x < now()", "a AND t.\"retryAt\" <= $1"].into_iter().all(has_timer));
    assert!(
        !["id > 1 ORDER BY created_at", "sent_at IS NULL AND tries < 3", "sent_at <> $1"].into_iter().any(has_timer)
    );
}

#[test]
fn postgres_is_followed_through_prepared_statements_and_transactions() {
    let huge = format!("B\0a\0{}|E\0|S", "secret".repeat(KEPT / 4));
    let negotiation = b"\0\0\0\x08\x04\xd2\x16\x2f";
    let start =
        [(negotiation.into(), b"N".into(), "negotiate"), (b"\0\0\0\x09\0\x03\0\0\0".into(), messages("R"), "connect")];
    let rest = [
        ("psecret\0", "R|ZI", "authenticate"),
        ("Pa\0INSERT INTO t VALUES ($1)\0|DSa\0|H", "1|t|n", "prepare-INSERT-t"),
        (&huge, "2|CINSERT 0 1\0|ZI", "INSERT-t Stored(1)"),
        ("B\0a\0|E\0|B\0a\0|E\0|S", "2|CINSERT 0 1\0|2|E|ZI", "INSERT-t Declined RolledBack"),
        ("P\0BEGIN\0|B\0\0|E\0|B\0a\0|E\0|S", "1|2|CBEGIN\0|2|CINSERT 0 2\0|ZT", "INSERT-t"),
        ("QCOMMIT\0", "CCOMMIT\0|ZI", "COMMIT-after-INSERT-t Stored(2)"),
        ("QBEGIN; DELETE FROM t; SELECT 1/0\0", "CBEGIN\0|CDELETE 1\0|E|ZE", "DELETE-t"),
        ("QCOMMIT\0", "CROLLBACK\0|ZI", "COMMIT-after-DELETE-t RolledBack"),
        ("B\0a\0|E\0|CSa\0|S", "2|CINSERT 0 0\0|3|ZI", "INSERT-t Declined"),
        ("B\0a\0|E\0|S", "E|ZI", " Declined"),
    ];
    check(
        b"",
        start
            .into_iter()
            .chain(rest.map(|(request, reply, name)| (messages(request), messages(reply), name)))
            .collect(),
    );
    check(b"", vec![(negotiation.into(), b"S".into(), "negotiate"), (b"\x16\x03\x01".into(), b"\x16".into(), "")]);
}

#[test]
fn mysql_is_followed_through_prepared_statements_and_transactions() {
    let exchange = |at, request: &str, reply: &str, name| (packet(at, request), packet(at + 1, reply), name);
    let exchanges = vec![
        exchange(1, "\0\x02\0\0shop\0secret", "\x01", "connect"),
        exchange(3, "secret", "\0\0\0\x02\0", "authenticate"),
        exchange(0, "\x16# a\nINSERT IGNORE INTO `shop`.`t` VALUES (?)", "\0\x07\0\0\0", "prepare-INSERT-t"),
        exchange(0, "\x17\x07\0\0\0secret", "\0\x01\0\x01\0", "INSERT-t"),
        (packet(0, "\x19\x07\0\0\0"), Vec::new(), "-"),
        exchange(0, "\x03\0\x01commit", "\0\0\0\0\0", "COMMIT-after-INSERT-t Stored(1)"),
        exchange(0, "\x03SELECT a, b, \"\\\" from secret\" FROM t", "\x01", "SELECT-t"),
    ];
    check(&packet(0, "\x0a11.0\0"), exchanges);
}

#[test]
fn redis_commands_are_named_by_the_prefixes_of_their_keys() {
    let exchanges = [
        ("AUTH secret:1", "+OK\r\n", "AUTH"),
        ("HELLO 3", "%1\r\n$1\r\na\r\n*1\r\n:1\r\n", "HELLO"),
        ("set lock:secret 1 NX EX 60", "_\r\n", "SET-lock Declined"),
        ("SETNX secret 1", ">1\r\n+a\r\n:0\r\n", "SETNX Declined"),
        ("MULTI|RPUSH paid:1 secret|EXEC", "+OK\r\n+QUEUED\r\n*1\r\n:1\r\n", "RPUSH-paid Stored(1)"),
        ("MULTI|RPUSH paid:1 secret|EXEC", "+OK\r\n+QUEUED\r\n*-1\r\n", "RPUSH-paid RolledBack"),
        ("EVALSHA abc 0 secret:1", ":1\r\n", "EVALSHA"),
    ];
    check(b"", exchanges.map(|(all, reply, name)| (commands(all), reply.into(), name)).into());
}

#[test]
fn http_requests_are_named_by_their_resources() {
    let exchanges = [
        ("POST /api/v2/users/secret HTTP/1.1\r\nContent-Length: 4\r\n\r\nGET ", 201, "POST-users Accepted(201)"),
        ("PUT /secret7 HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n", 409, "PUT Declined"),
        ("POST /files?secret HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 6\r\n\r\n", 100, "POST-files"),
        ("secret", 500, "body-POST-files"),
        ("GET / HTTP/1.1\r\n\r\n", 200, "GET"),
    ];
    check(
        b"",
        exchanges
            .map(|(request, status, name)| (request.into(), format!("HTTP/1.1 {status} A\r\n\r\n").into(), name))
            .into(),
    );
}

impl Labeller {
    /// Takes the next bytes of both sides, and returns how far the reply has come.
    fn after(&mut self, request: &[u8], reply: &[u8]) -> Reply {
        request.chunks(7).for_each(|bytes| self.request(bytes));
        reply.chunks(7).for_each(|bytes| self.reply(bytes));
        self.progress()
    }
}

#[test]
fn a_reply_of_postgres_ends_when_it_is_ready_for_a_query() {
    let mut connection = Labeller::default();
    assert_eq!(connection.after(b"\0\0\0\x09\0\x03\0\0\0", &messages("R|ZI")), Reply::Complete);
    let (inserts, results) =
        (messages("B\0a\0|E\0").repeat(2 * ENTRIES), messages("2|CINSERT 0 1\0").repeat(2 * ENTRIES));
    assert_eq!(connection.after(&inserts, &results), Reply::Pending);
    assert_eq!(connection.after(&messages("H"), b""), Reply::Open);
    assert_eq!(connection.after(&messages("S"), b""), Reply::Pending);
    assert_eq!(connection.after(b"", &messages("ZI")), Reply::Complete);
    assert_eq!(connection.after(&messages("QCOPY t FROM STDIN\0"), &messages("G")), Reply::Prompt);
    assert_eq!(connection.after(&messages("d1|c"), &messages("CCOPY 1\0|ZI")), Reply::Complete);
}

#[test]
fn a_reply_of_mysql_ends_with_its_last_result() {
    let mut connection = Labeller::default();
    connection.after(b"", &packet(0, "\x0a11.0\0"));
    assert_eq!(connection.after(&packet(1, "\0\x02\0\0"), &packet(2, "\0\0\0\x02\0")), Reply::Complete);
    let (query, ok_with_more) = (packet(0, "\x03DELETE FROM t; SELECT 1"), packet(1, "\0\x01\0\x08\0"));
    assert_eq!(connection.after(&query, &ok_with_more), Reply::Pending);
    let columns_and_row = [packet(2, "\x01"), packet(3, "\x03def"), packet(4, "\x011")].concat();
    assert_eq!(connection.after(b"", &columns_and_row), Reply::Pending);
    assert_eq!(connection.after(b"", &packet(5, b"\xfe\0\0\x02\0\0\0")), Reply::Complete);
    let prepared = [packet(1, "\0\x07\0\0\0"), packet(2, "\x03def")].concat();
    assert_eq!(connection.after(&packet(0, "\x16SELECT 1"), &prepared), Reply::Complete);
}

#[test]
fn a_reply_of_redis_ends_when_every_command_is_answered() {
    let mut connection = Labeller::default();
    assert_eq!(connection.after(&commands("MULTI|RPUSH a 1"), b"+OK\r\n"), Reply::Pending);
    assert_eq!(connection.after(b"", b"+QUEUED\r\n"), Reply::Open);
    assert_eq!(connection.after(&commands("EXEC"), b"*1\r\n"), Reply::Pending);
    assert_eq!(connection.after(b"", b":1\r\n"), Reply::Complete);
}

#[test]
fn the_response_to_a_post_ends_with_its_body() {
    let mut connection = Labeller::default();
    let post = b"POST /files HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n";
    assert_eq!(connection.after(post, b"HTTP/1.1 100 A\r\n\r\n"), Reply::Prompt);
    assert_eq!(connection.after(b"x", b"HTTP/1.1 200 A\r\nTransfer-Encoding: chunked\r\n\r\n"), Reply::Pending);
    assert_eq!(connection.after(b"", b"1\r\nx\r\n0\r\n\r\n"), Reply::Complete);
    assert_eq!(Labeller::default().after(b"\x16\x03\x01", b"\x16"), Reply::Unknown);
}

#[test]
fn sql_in_an_unknown_protocol_is_named_by_its_verb_and_never_by_its_data() {
    let name = |request: &[u8]| sql::in_unknown_protocol(request).map(|statement| statement.name());
    assert_eq!(name(b"\x01\0\0\0insert into public.charges(id) values (1)").unwrap(), "INSERT-charges");
    // The `A` is the last byte of the statement's length.
    assert_eq!(name(b"\x01\0\0\0AUPDATE offsets SET next = 7\0").unwrap(), "UPDATE-offsets");
    assert_eq!(name(b"\x01\0\0\0hunter2\0"), None);
}
