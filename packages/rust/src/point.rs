//! The one call that an application makes.

use std::env;

use serde_json::json;

use crate::Error;
use crate::child::control_token;
use crate::control::{exchange, refusal};

/// Declares a place where `bellwether sweep --app` may kill or pause this process. Blocks until it may go on.
///
/// It does nothing unless BELLWETHER_CONTROL is set, so it can stay in production code. Otherwise it returns an error if
/// the call fails, because the sweep would miss the point. A name has 1 to 100 characters.
///
/// ```no_run
/// // The row is stored, and its offset is not committed yet.
/// bellwether_testing::point("stored")?;
/// # Ok::<(), bellwether_testing::Error>(())
/// ```
pub fn point(name: &str) -> Result<(), Error> {
    let Some(control) = env::var_os("BELLWETHER_CONTROL").filter(|control| !control.is_empty()) else {
        return Ok(());
    };
    let control = control.to_string_lossy();
    match exchange(&control, control_token()?.as_deref(), "POST", "/points", Some(json!({ "name": name }))) {
        Ok((200, _)) => Ok(()),
        Ok((status, text)) => Err(refusal(status, &text)),
        Err(e) => Err(Error::NoResponse(format!("BELLWETHER_CONTROL={control} did not respond to POST /points: {e}"))),
    }
}
