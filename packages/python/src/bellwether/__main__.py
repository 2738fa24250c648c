"""The `bellwether` command."""

import os
import sys

from ._process import PACKAGED


def main() -> None:
    """Becomes the packaged binary. BELLWETHER_BINARY does not apply, because it may name this command."""
    try:
        if sys.platform == "win32":
            from ._windows import run_in_place

            sys.exit(run_in_place([str(PACKAGED), *sys.argv[1:]]))
        else:
            os.execv(PACKAGED, ["bellwether", *sys.argv[1:]])
    except OSError as error:
        print(f"cannot run {PACKAGED}: {error.strerror}", file=sys.stderr)
        sys.exit(2)


if __name__ == "__main__":
    main()
