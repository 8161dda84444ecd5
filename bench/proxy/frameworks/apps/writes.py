import itertools
import time
from collections.abc import Callable


def keep_writing(write: Callable[[str, str], object], pause_seconds: float = 0.2) -> None:
    """Call `write` with a new key and value, and pause after each call."""
    for number in itertools.count():
        try:
            write(f"key-{number}", f"write-{number}")
            print(f"acknowledged write-{number}")
        except Exception as error:  # A web server also survives a failed request.
            print(f"failed: {error!r}")
        time.sleep(pause_seconds)
