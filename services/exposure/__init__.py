"""Makes a database public: a load balancer for allowed addresses, with TLS required."""
