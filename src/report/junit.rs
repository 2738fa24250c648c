//! Results as JUnit XML, which CI systems show as tests.

use std::time::Duration;

use maud::{PreEscaped, html};

use super::plain;

pub(crate) struct Case {
    pub class: String,
    pub name: String,
    pub duration: Duration,
    pub result: CaseResult,
}

pub(crate) enum CaseResult {
    Passed,
    /// A one-line message, and the details.
    Failed(String, String),
    /// The case should have run, but did not.
    Error(String),
    Skipped(String),
}

pub(crate) fn junit(suite: &str, cases: &[Case], duration: Duration) -> String {
    let count = |is: fn(&CaseResult) -> bool| cases.iter().filter(|case| is(&case.result)).count();
    let seconds = |duration: Duration| format!("{:.3}", duration.as_secs_f64());
    let xml = html! {
        (PreEscaped("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
        testsuites {
            testsuite name=(suite) tests=(cases.len()) time=(seconds(duration))
                failures=(count(|result| matches!(result, CaseResult::Failed(..))))
                errors=(count(|result| matches!(result, CaseResult::Error(_))))
                skipped=(count(|result| matches!(result, CaseResult::Skipped(_)))) {
                @for case in cases {
                    "\n"
                    testcase classname=(case.class) name=(case.name) time=(seconds(case.duration)) {
                        @match &case.result {
                            CaseResult::Passed => {}
                            CaseResult::Failed(message, details) => failure message=(plain(message)) {
                                @for line in details.lines() { (plain(line)) "\n" }
                            },
                            CaseResult::Error(message) => error message=(plain(message)) {},
                            CaseResult::Skipped(message) => skipped message=(plain(message)) {},
                        }
                    }
                }
                "\n"
            }
        }
        "\n"
    };
    xml.0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_from_a_cluster_cannot_break_the_file() {
        let result = CaseResult::Failed("a \"<b>\" \0".into(), "]]> & \u{1b}\u{ffff}".into());
        let xml = junit(
            "s",
            &[Case { class: "c".into(), name: "n".into(), duration: Duration::ZERO, result }],
            Duration::ZERO,
        );
        assert!(
            xml.contains(r#"<failure message="a &quot;&lt;b&gt;&quot; \u{0}">]]&gt; &amp; \u{1b}\u{ffff}"#),
            "{xml}"
        );
        assert!(xml.contains(r#"tests="1""#) && xml.contains(r#"failures="1" errors="0""#), "{xml}");
    }
}
