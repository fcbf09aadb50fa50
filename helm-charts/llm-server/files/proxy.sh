# Passes only the API to the engine, since vLLM asks for no key outside /v1, and gives Prometheus the metrics, for which llama.cpp asks for one.
cat >/tmp/nginx.conf <<END
daemon off;
pid /tmp/nginx.pid;
error_log /dev/stderr crit;
events { worker_connections 4096; }
http {
  access_log off;
  server_tokens off;
  $(for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path /tmp/$kind;"; done)
  client_max_body_size 32m;
  proxy_http_version 1.1;
  proxy_set_header Connection close;
  proxy_buffering off;
  proxy_request_buffering off;
  proxy_read_timeout 1h;
  default_type application/json;
  server {
    listen 8080;
    add_header X-Accel-Buffering no;  # nor may an ingress controller hold a stream back
    location /v1/ { proxy_pass http://127.0.0.1:8000/v1/; }
    location = /health { proxy_pass http://127.0.0.1:8000/health; }
    location / { return 404 '{"error": {"message": "The API is under /v1."}}'; }
  }
  server {
    listen 9090;
    location = /metrics { proxy_set_header Connection close; proxy_set_header Authorization "Bearer $API_KEY"; proxy_pass http://127.0.0.1:8000/metrics; }
    location / { return 404; }
  }
}
END
exec nginx -c /tmp/nginx.conf
