"""Ask an activator to wake the app. A router that is broken must not block the change that repairs it."""

import sys
import time
import urllib.request

deadline = time.monotonic() + 30
while time.monotonic() < deadline:
    try:
        urllib.request.urlopen(f"http://{sys.argv[1]}:8081/wake", b"", timeout=2).close()
        break
    except OSError:
        time.sleep(0.2)
else:
    print("No router has woken the app. The change goes on.")
