en:
  why_name_must: The name must be at most 63 characters, contain only lowercase letters, digits and `-`, and start and end with a letter or digit.
  why_name_must_max: The name must be at most {max} characters, contain only lowercase letters, digits, `-` and `.`, and start and end with a letter or digit.
  why_port_name: A port name must be at most 15 characters (lowercase letters, digits, and `-` between them) and contain a letter. A quoted number is treated as a name.
  why_label_key: 'A label key is an optional DNS prefix and `/`, followed by at most 63 characters: letters and digits, with `-`, `_` and `.` between them.'
  why_label_value: A label value must be at most 63 characters, contain only letters, digits, `-`, `_` and `.`, and start and end with a letter or digit.
  why_key_may: A key may only contain letters, digits, `-`, `_` and `.`.
  why_host_must: A host must be a lowercase DNS name, not an IP address, without scheme, port or path. Omit `host` to match every request.
  why_cidr_ip: A CIDR is an IP address with a prefix length, such as `10.0.0.0/16`.
  why_quantity_number: A quantity is a number with an optional unit such as `m`, `M`, `G`, `Mi` or `Gi`. Units are case-sensitive.
  why_cron_schedule: 'A cron schedule has five fields: minute (0-59), hour (0-23), day (1-31), month (1-12) and weekday (0-6). A time zone belongs in `timeZone`.'
zh:
  why_name_must: 该名称最多 63 个字符，只能包含小写字母、数字和 `-`，且首尾必须是字母或数字。
  why_name_must_max: 该名称最多 {max} 个字符，只能包含小写字母、数字、`-` 和 `.`，且首尾必须是字母或数字。
  why_port_name: 端口名称最多 15 个字符，只能包含小写字母、数字和位于中间的 `-`，且至少有一个字母。带引号的数字会被当作名称。
  why_label_key: 标签键可带 DNS 前缀和 `/`，其后最多 63 个字符，只能包含字母、数字以及位于中间的 `-`、`_` 和 `.`。
  why_label_value: 标签值最多 63 个字符，只能包含字母、数字、`-`、`_` 和 `.`，且首尾必须是字母或数字。
  why_key_may: 键只能包含字母、数字、`-`、`_` 和 `.`。
  why_host_must: host 必须是小写的 DNS 名称，不能是 IP 地址，也不能带协议、端口或路径。省略 `host` 可匹配所有请求。
  why_cidr_ip: CIDR 由 IP 地址和前缀长度组成，例如 `10.0.0.0/16`。
  why_quantity_number: 资源量是数字加可选的单位，如 `m`、`M`、`G`、`Mi` 或 `Gi`。单位区分大小写。
  why_cron_schedule: cron 表达式有五个字段：分（0-59）、时（0-23）、日（1-31）、月（1-12）和星期（0-6）。时区应写在 `timeZone` 中。
guesses: [why_key_may]
