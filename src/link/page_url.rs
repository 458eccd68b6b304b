//! The address of a team's hosted page, which turns a fragment into a whole link.

use crate::base::i18n::Phrase;
use crate::phrase;

/// The address without its fragment, or what was expected instead.
pub fn page_url(typed: &str) -> Result<String, Phrase> {
    let url = typed.trim().split('#').next().unwrap_or_default();
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://")).unwrap_or_default();
    let host = rest.split('/').next().unwrap_or_default();
    if host.is_empty() || host.contains('@') || url.contains(|c: char| c.is_whitespace() || c.is_control() || "<>\"".contains(c)) {
        return Err(phrase!("an HTTP or HTTPS address without a login", "不含登录信息的 HTTP 或 HTTPS 地址"));
    }
    Ok(url.to_owned())
}
