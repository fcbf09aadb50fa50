"""Write the login as a bcrypt hash. Helm's own function would give another Secret on every render."""

import ctypes
from pathlib import Path

COST = 5  # Apache's default; the registry checks the password on every request

libcrypt = ctypes.CDLL("libcrypt.so.1")
libcrypt.crypt.restype = libcrypt.crypt_gensalt.restype = ctypes.c_char_p
username, password = (Path("/binding", key).read_bytes() for key in ("username", "password"))
salt = libcrypt.crypt_gensalt(b"$2b$", ctypes.c_ulong(COST), None, 0)
Path("/tmp/htpasswd").write_bytes(b"%s:%s\n" % (username, libcrypt.crypt(password, salt)))
