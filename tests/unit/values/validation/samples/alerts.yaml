# Rendered once; {{ .Release.Name }} is not available here.
groups:
  - name: shop
    rules:
      - alert: Down
        expr: up{job="shop"} == 0
        for: 5m
        labels: {team: tea, tiers: [web, db]}
        annotations:
          summary: "{{ $labels.job }} is down"
          title: Restart {{ $labels.instance }} now
          description: |
            {{ $labels.instance }} has not answered.
            See the runbook.
          schema:
            $ref: '#/alerts'
