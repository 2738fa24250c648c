//! What the tests of several state machines share.

use bellwether_trace::Rule;
use bellwether_wire::ResponseError;
use bytes::Bytes;

use crate::Rules;
use crate::driver::{KeyValue, TestLog};

/// A coordinator's log, which can be slow or broken.
#[derive(Default)]
pub(crate) struct MemoryLog {
    pub records: Vec<KeyValue>,
    pub high_watermark: i64,
    /// Nothing is replicated: the high watermark does not move.
    pub held: bool,
    /// Appends are refused.
    pub broken: Option<ResponseError>,
    /// Appends with more bytes of keys and values are refused.
    pub limit: Option<usize>,
}

impl MemoryLog {
    pub fn end(&self) -> i64 {
        self.records.len() as i64
    }
}

impl TestLog for MemoryLog {
    fn append(&mut self, records: Vec<KeyValue>) -> Result<i64, ResponseError> {
        if let Some(error) = self.broken {
            return Err(error);
        }
        let size: usize = records.iter().map(|(key, value)| key.len() + value.as_ref().map_or(0, Bytes::len)).sum();
        if self.limit.is_some_and(|limit| size > limit) {
            return Err(ResponseError::MessageTooLarge);
        }
        self.records.extend(records);
        Ok(self.end())
    }

    fn replicate(&mut self) -> Option<i64> {
        if !self.held {
            self.high_watermark = self.end();
        }
        Some(self.high_watermark)
    }
}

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
