//! The names under which renamed items were released. Each inner module is re-exported where its items used to be.

use crate::guarantees::{ConsumerSetting, Question, Setting};
use crate::quorum::election_state::ElectionState;
use crate::rules::{GuardResult, Rules};

impl<N: Copy + Eq, K: Copy + Eq> ElectionState<N, K> {
    #[doc(hidden)]
    #[deprecated = "renamed to `accepts_response`"]
    pub fn takes_answer(self, rules: Rules, epoch: i32) -> GuardResult {
        self.accepts_response(rules, epoch)
    }
}

impl Setting {
    #[doc(hidden)]
    #[deprecated = "renamed to `guaranteed`"]
    pub fn promised(&self, question: Question) -> bool {
        self.guaranteed(question)
    }
}

impl ConsumerSetting {
    #[doc(hidden)]
    #[deprecated = "renamed to `guaranteed`"]
    pub fn promised(&self) -> (bool, bool) {
        self.guaranteed()
    }
}

pub(crate) mod guarantees {
    #[doc(hidden)]
    #[deprecated = "renamed to `ConsumerRow`"]
    pub use crate::guarantees::ConsumerRow as ReadingRow;
    #[doc(hidden)]
    #[deprecated = "renamed to `ConsumerSetting`"]
    pub use crate::guarantees::ConsumerSetting as Reading;
    #[doc(hidden)]
    #[deprecated = "renamed to `GuaranteeModel`"]
    pub use crate::guarantees::GuaranteeModel as Promise;
    #[doc(hidden)]
    #[deprecated = "renamed to `derive_consumers`"]
    pub use crate::guarantees::derive_consumers as derive_readings;
}

pub(crate) mod rules {
    #[doc(hidden)]
    #[deprecated = "renamed to `ExpectedResult`"]
    pub use crate::rules::ExpectedResult as Fate;
    #[doc(hidden)]
    #[deprecated = "renamed to `GuardResult`"]
    pub use crate::rules::GuardResult as Verdict;
}

pub(crate) mod check {
    #[doc(hidden)]
    #[deprecated = "renamed to `GUARANTEES`"]
    pub use crate::check::GUARANTEES as PROMISES;
    #[doc(hidden)]
    #[deprecated = "renamed to `PropertyResult`"]
    pub use crate::check::PropertyResult as Verdict;
}

pub(crate) mod guards {
    #[doc(hidden)]
    #[deprecated = "renamed to `GuardResult`"]
    pub use crate::rules::GuardResult as Verdict;
}

pub(crate) mod replication_mutants {
    #[doc(hidden)]
    #[deprecated = "renamed to `ExpectedResult`"]
    pub use crate::rules::ExpectedResult as Fate;
}

pub(crate) mod replication_producers {
    #[doc(hidden)]
    #[deprecated = "renamed to `BatchOutcome`"]
    pub use crate::replication::producers::BatchOutcome as Verdict;
}

pub(crate) mod replication_properties {
    #[doc(hidden)]
    #[deprecated = "renamed to `is_guaranteed`"]
    pub use crate::replication::properties::is_guaranteed as promised;
}

pub(crate) mod replication_state {
    #[doc(hidden)]
    #[deprecated = "renamed to `FetchResponse`"]
    pub use crate::replication::state::FetchResponse as Answer;
}

pub(crate) mod replication_step {
    #[doc(hidden)]
    #[deprecated = "renamed to `parked_response`"]
    pub use crate::replication::step::parked_response as parked_answer;
}

pub(crate) mod groups_properties {
    #[doc(hidden)]
    #[deprecated = "renamed to `is_guaranteed`"]
    pub use crate::groups::properties::is_guaranteed as promised;
}

pub(crate) mod groups_state {
    #[doc(hidden)]
    #[deprecated = "renamed to `ReplyKind`"]
    pub use crate::groups::state::ReplyKind as Said;
    #[doc(hidden)]
    #[deprecated = "renamed to `Request`"]
    pub use crate::groups::state::Request as Letter;
    #[doc(hidden)]
    #[deprecated = "renamed to `RequestKind`"]
    pub use crate::groups::state::RequestKind as Late;
}

pub(crate) mod transactions_properties {
    #[doc(hidden)]
    #[deprecated = "renamed to `is_guaranteed`"]
    pub use crate::transactions::properties::is_guaranteed as promised;
}

pub(crate) mod transactions_state {
    #[doc(hidden)]
    #[deprecated = "renamed to `Message`"]
    pub use crate::transactions::state::Message as Letter;
    #[doc(hidden)]
    #[deprecated = "renamed to `MessageKind`"]
    pub use crate::transactions::state::MessageKind as Late;
    #[doc(hidden)]
    #[deprecated = "renamed to `RecordStatus`"]
    pub use crate::transactions::state::RecordStatus as Fate;
    #[doc(hidden)]
    #[deprecated = "renamed to `ReportedOutcome`"]
    pub use crate::transactions::state::ReportedOutcome as Told;
}

pub(crate) mod quorum {
    #[doc(hidden)]
    #[deprecated = "renamed to `election_state`"]
    pub use crate::quorum::election_state as standing;
}

pub(crate) mod quorum_election_state {
    #[doc(hidden)]
    #[deprecated = "renamed to `ElectionState`"]
    pub use crate::quorum::election_state::ElectionState as Standing;
}

pub(crate) mod quorum_properties {
    #[doc(hidden)]
    #[deprecated = "renamed to `is_guaranteed`"]
    pub use crate::quorum::properties::is_guaranteed as promised;
}

pub(crate) mod shares_guards {
    #[doc(hidden)]
    #[deprecated = "renamed to `responds_after_write`"]
    pub use crate::shares::guards::responds_after_write as answers_after_write;
}

pub(crate) mod shares_state {
    #[doc(hidden)]
    #[deprecated = "renamed to `FollowUp`"]
    pub use crate::shares::state::FollowUp as Sequel;
}
