# cause: The command of api is python, but the image has only python3.
# app: shop
# expect: python
# severity: critical
fault() { recreate api; container api api 'command: [python, /app/api.py]'; }
repair() { undo api; }
