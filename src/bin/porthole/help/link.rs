//! The help text of `porthole link`.

use porthole::base::i18n::Text;
use porthole::text;

/// `porthole help link`.
pub const LINK: Text = text!(
    "\
Prints a link fragment to append to the web page URL. The link contains the input; nothing is uploaded.
Porthole masks the secrets that it recognises, but can miss some. Review the text before you share it.

Usage:
  porthole link [OPTIONS] PATH...

Options:
  --review        print the text that the link would contain, instead of the link
  --mask TEXT     replace every occurrence of TEXT (case-sensitive) with masked1, masked2, …; repeatable
  --hide WHAT     use pseudonyms for any of: addresses,hosts,namespaces,registries
  --lang en|zh    language of the page (default: from LC_ALL, LC_MESSAGES or LANG)
  -h, --help      print this help

Examples:
  porthole link --review outputs/ | less
  porthole link --mask acme-corp --mask \"$DB_PASSWORD\" outputs/
",
    "\
输出链接中地址之后的部分。输入的内容就在链接里，不会上传任何数据。
Porthole 会遮盖能识别的敏感信息，但可能有遗漏。分享前请检查链接中的文本。

用法：
  porthole link [选项] 路径...

选项：
  --review        不输出链接，而是输出链接将包含的文本
  --mask 文本     把出现的每一处该文本（区分大小写）替换为 masked1、masked2 等；可重复使用
  --hide 内容     用化名代替以下任意几项：addresses,hosts,namespaces,registries
  --lang en|zh    页面的语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）
  -h, --help      显示本帮助

示例：
  porthole link --review outputs/ | less
  porthole link --mask acme-corp --mask \"$DB_PASSWORD\" outputs/
",
);
