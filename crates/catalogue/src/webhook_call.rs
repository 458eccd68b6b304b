//! The grammar of the API server's error about an admission webhook: `failed calling webhook "NAME": … Post "https://HOST/…": ERROR`.

/// A call that failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FailedCall<'a> {
    /// The webhook's name.
    pub webhook: &'a str,
    /// Whether the API server continued without its answer.
    pub is_ignored: bool,
    /// The rest of the message, with the address and the cause.
    pub error: &'a str,
}

impl<'a> FailedCall<'a> {
    /// Reads an event, a line of a log or an error of kubectl.
    pub fn read(message: &'a str) -> Option<Self> {
        // Each webhook rule reads all messages, and `contains` is much quicker than a search for the place.
        if !message.contains("webhook") {
            return None;
        }
        let (_, rest) = message.split_once("ailed calling webhook")?;
        let error = rest.trim_start_matches([' ', ',', ':']);
        let quoted = error.split(['"', '\\']).find(|it| it.contains('.') && !it.contains([' ', '/']));
        let webhook = quoted.or_else(|| error.strip_prefix("failing open ")?.split(':').next())?;
        Some(Self { webhook, is_ignored: message.contains("failing open"), error })
    }

    /// Namespace and name of the Service that was called: `https://NAME.NAMESPACE.svc:443/…`.
    pub fn service(&self) -> Option<(&'a str, &'a str)> {
        let (_, rest) = self.error.split_once("https://")?;
        let mut parts = rest.split([':', '/', '?']).next()?.split('.');
        let (name, namespace) = (parts.next()?, parts.next()?);
        (parts.next() == Some("svc")).then_some((namespace, name))
    }
}
