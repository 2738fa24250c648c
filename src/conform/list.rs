//! `conform --list`: names what a run would check, and runs nothing.

use std::process::ExitCode;

use bellwether_check::Format;
use bellwether_suite::Check;
use serde_json::{Value, json};

use super::{Args, Level, outside, simulated};
use crate::report::print;

pub(super) fn run(args: &Args) -> anyhow::Result<ExitCode> {
    let rows: Vec<(String, String, String)> = if args.level == Some(Level::Sim) {
        let parts = simulated::options(args)?.parts().to_vec();
        parts.iter().map(|part| (part.id().into(), part.name().into(), part.about().into())).collect()
    } else {
        let checks = outside::checks(args);
        let options = outside::selection(args, &checks)?;
        let selected = checks.into_iter().filter(|check| options.selects(&check.id));
        selected.map(|check: Check| (check.id.clone(), check.name(), check.about)).collect()
    };
    print(&match args.format {
        Format::Human => {
            let width = rows.iter().map(|(_, name, _)| name.len()).max().unwrap_or_default();
            rows.iter().map(|(_, name, about)| format!("{name:<width$}  {about}\n")).collect()
        }
        Format::Json => {
            let checks = rows.iter().map(|(id, name, about)| json!({"id": id, "name": name, "about": about}));
            format!("{}\n", json!({"command": "conform", "checks": Value::from_iter(checks)}))
        }
    })?;
    Ok(ExitCode::SUCCESS)
}
