"""Sign-off for requests of any feature, by one person or by two.

A member's API call runs in a transaction, and what it writes is its plan. If the plan touches a cluster that needs a
second person, the transaction is rolled back and the call is stored, encrypted. An approval runs the view again as the
requester. It commits only if call and plan still have the signed digest.
"""
