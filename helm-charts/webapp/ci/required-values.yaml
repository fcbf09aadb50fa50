image: {repository: library/python, tag: 3.13-slim}
command: python -m http.server --directory /tmp $PORT
