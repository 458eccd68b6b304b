//! The address of a team's hosted page, which turns a fragment into a whole link.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;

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

/// Whether only the machine itself can open an address.
pub fn is_loopback(url: &str) -> bool {
    let authority = url.split('/').nth(2).unwrap_or_default();
    let host = match authority.strip_prefix('[') {
        Some(bracketed) => bracketed.split(']').next(),
        None => authority.split(':').next(),
    };
    let host = host.unwrap_or_default();
    match host.parse::<core::net::IpAddr>() {
        Ok(address) => address.is_loopback() || address.is_unspecified(),
        Err(_) => host.rsplit('.').next() == Some("localhost"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_of_the_machine_itself_are_loopback() {
        for own in ["http://127.0.0.1:8080/", "http://localhost", "http://a.localhost:1/b", "http://[::1]:80/", "http://0.0.0.0:8/"] {
            assert!(is_loopback(own), "{own}");
        }
        for shared in ["http://192.168.1.5:8080/", "https://localhost.example.com/", "https://wiki/localhost", "http://[fd00::1]/"] {
            assert!(!is_loopback(shared), "{shared}");
        }
    }
}
