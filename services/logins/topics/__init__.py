"""The topics of a service whose package declares `topics`.

The server holds them, and it alone can judge a setting. So a request goes to the server, and changes the values only
for a topic that they declare: the chart would undo it otherwise.
"""
