//! Shows a sweep's progress on its bar.

use bellwether_control::runner::Progress;
use indicatif::ProgressBar;

pub(super) fn update(bar: &ProgressBar, progress: Progress<'_>) {
    match progress {
        Progress::Started(schedule) if schedule.is_clean() => bar.set_message("without faults"),
        Progress::Started(schedule) => bar.set_message(schedule.to_string()),
        Progress::Ended { done, left } => bar.update(|state| {
            state.set_len(done + left);
            state.set_pos(done);
        }),
    }
}
