"""What the calls raise, and how they warn."""

import inspect
import warnings


class BellwetherError(Exception):
    """The base of this package's errors."""


class StartError(BellwetherError):
    """The broker did not start. The message ends with its log."""


class ControlError(BellwetherError):
    """The broker refused a call. The message is its own, and `status` is the HTTP status."""

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status


class WaitTimeout(ControlError):
    """A condition was not met in time. The message says what was last seen."""


class VerdictError(BellwetherError, AssertionError):
    """The broker violated a guarantee, or the check was incomplete."""


class BellwetherWarning(UserWarning):
    """A test may check less than it seems to: a fault was never applied, or a setting has no effect."""


def warn(message: str) -> None:
    """Warns at the line that called this package."""
    frame, level = inspect.currentframe(), 1
    while frame and frame.f_globals.get("__name__", "").startswith(f"{__package__}._"):
        frame, level = frame.f_back, level + 1
    warnings.warn(message, BellwetherWarning, stacklevel=level)
