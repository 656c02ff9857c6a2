# Start every Starling node with STARLING_METRICS_PORT=9464, and list each one under "targets".
# To scrape a node from another machine, also set STARLING_HOST=0.0.0.0. That exposes the gateway's port too, so use a firewall.
global:
  scrape_interval: 15s

# The path is relative to this file.
rule_files: [alerts.yml]

scrape_configs:
  - job_name: starling
    static_configs:
      - targets: ['127.0.0.1:9464']
