//! What the tests of several state machines share.

use bellwether_trace::Rule;

use crate::Rules;

/// Asserts that `scenario` returns `refused` with all rules on. In a build with mutants, it must also return
/// `passed` with `rule` off, which shows that this rule is what makes the difference.
#[track_caller]
pub(crate) fn guards<T: PartialEq + std::fmt::Debug>(rule: Rule, refused: T, passed: T, scenario: impl Fn(Rules) -> T) {
    assert_ne!(refused, passed);
    assert_eq!(scenario(Rules::all()), refused, "with every rule on");
    #[cfg(any(debug_assertions, feature = "mutants"))]
    assert_eq!(scenario(Rules::without(rule)), passed, "without {rule}");
    #[cfg(not(any(debug_assertions, feature = "mutants")))]
    let _ = (rule, passed);
}
