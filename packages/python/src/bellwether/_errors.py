"""What the calls raise."""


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
    """The broker broke a promise, or the check was incomplete."""
