//! AlterUserScramCredentials.

use super::*;
use crate::ConfigResource;

fn change(user: &str, mechanism: i8, iterations: Option<i32>) -> ScramChange {
    ScramChange { user: user.to_owned(), mechanism, iterations, has_password: true, keys: None }
}

/// The errors by user.
fn errors(fixture: &mut Fixture, changes: &[ScramChange]) -> Vec<(String, Option<ResponseError>)> {
    let outcomes = fixture.run(|c, _| c.alter_scram(changes)).reply;
    outcomes.into_iter().map(|(user, outcome)| (user, outcome.err().map(|refused| refused.error))).collect()
}

#[test]
fn credentials_are_created_changed_and_deleted() {
    let mut fixture = Fixture::with_brokers(Rules::all(), 1);
    let set = |fixture: &Fixture| fixture.controller.image().configs(&ConfigResource::User("a".into())).cloned();
    for iterations in [4096, 8192] {
        assert_eq!(errors(&mut fixture, &[change("a", 1, Some(iterations))]), [("a".to_owned(), None)]);
        assert_eq!(set(&fixture), Some(BTreeMap::from([("SCRAM-SHA-256".to_owned(), iterations.to_string())])));
    }
    assert_eq!(
        errors(&mut fixture, &[change("a", 2, None)]),
        [("a".to_owned(), Some(ResponseError::ResourceNotFound))]
    );
    assert_eq!(errors(&mut fixture, &[change("a", 1, None)]), [("a".to_owned(), None)]);
    assert_eq!(set(&fixture), None);
}

#[test]
fn one_users_error_does_not_affect_others() {
    let mut fixture = Fixture::with_brokers(Rules::all(), 1);
    let changes = [
        change("", 1, Some(4096)),
        change("good", 2, Some(16_384)),
        change("few", 1, Some(4095)),
        change("many", 1, Some(16_385)),
        change("mechanism", 3, Some(4096)),
        ScramChange { has_password: false, ..change("open", 1, Some(4096)) },
        change("twice", 1, Some(4096)),
        change("twice", 2, Some(4096)),
    ];
    let outcomes = errors(&mut fixture, &changes);
    let expected = [
        ("", Some(ResponseError::UnacceptableCredential)),
        ("few", Some(ResponseError::UnacceptableCredential)),
        ("good", None),
        ("many", Some(ResponseError::UnacceptableCredential)),
        ("mechanism", Some(ResponseError::UnsupportedSaslMechanism)),
        ("open", Some(ResponseError::UnknownServerError)),
        ("twice", Some(ResponseError::DuplicateResource)),
    ];
    assert_eq!(outcomes, expected.map(|(user, error)| (user.to_owned(), error)));
    let users = fixture.controller.image().all_configs().keys().cloned().collect::<Vec<_>>();
    assert_eq!(users, [ConfigResource::User("good".to_owned())]);
}
