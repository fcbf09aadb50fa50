"""The way to clusters that the portal cannot reach: an agent there dials out, and the portal's connections go back.

The gate is a process of its own, so restarting the others drops no tunnel. The cluster itself confirms an agent's
token, so neither side keeps a secret for that. A gate forwards connections to the gate that holds their agent.
"""
