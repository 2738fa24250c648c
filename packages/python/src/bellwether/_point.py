"""The one call that an application makes."""

import os


def point(name: str) -> None:
    """Declares a place where `bellwether sweep --app` may kill or pause this process. Returns when it may go on.

    It does nothing unless BELLWETHER_CONTROL is set, so it can stay in production code. Otherwise it raises
    BellwetherError if the call fails, because the sweep would miss the point. A name has 1 to 100 characters.
    """
    __tracebackhide__ = True
    control = os.environ.get("BELLWETHER_CONTROL")
    if not control:
        return
    # Only a process in a sweep pays for these imports.
    import json

    from ._control import RESPONSE_SECONDS, control_token, exchange
    from ._errors import BellwetherError, ControlError

    token, content = control_token(BellwetherError), json.dumps({"name": name})
    try:
        status, response = exchange(control, token, "POST /points", content, RESPONSE_SECONDS)
    except (OSError, ValueError) as error:
        raise BellwetherError(f"BELLWETHER_CONTROL={control} did not respond to POST /points: {error}") from error
    if status != 200:
        raise ControlError(response.get("error", f"HTTP status {status}"), status)
