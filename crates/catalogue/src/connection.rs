//! The errors of Go's `net` and `net/http`. The catalogue joins several of them in one entry, but they need different advice.

use crate::target::Target;

/// Why a request got no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    Refused,
    NoRoute,
    NetworkUnreachable,
    UnknownHost,
    ResolverFailed,
    Timeout,
    HandshakeTimeout,
    Reset,
    Closed,
    /// The caller stopped waiting, which does not say why no answer came.
    Deadline,
}

const CAUSES: [Failure; 9] = [
    Failure::Refused,
    Failure::NoRoute,
    Failure::NetworkUnreachable,
    Failure::UnknownHost,
    Failure::ResolverFailed,
    Failure::Timeout,
    Failure::HandshakeTimeout,
    Failure::Reset,
    Failure::Closed,
];

impl Failure {
    /// The innermost failure of a message; a deadline only if there is no other.
    pub fn read(message: &str) -> Option<Self> {
        let found = |failure: Self| {
            let mut places = message.rmatch_indices(failure.words()).map(|(at, _)| at);
            let at = places.find(|at| message.get(..*at).is_some_and(|before| !before.ends_with(|c: char| c.is_ascii_alphanumeric())))?;
            Some((at, failure))
        };
        CAUSES.into_iter().filter_map(found).max_by_key(|(at, _)| *at).or_else(|| found(Self::Deadline)).map(|(_, failure)| failure)
    }

    /// The text of the error in Go.
    pub fn words(self) -> &'static str {
        match self {
            Self::Refused => "connection refused",
            Self::NoRoute => "no route to host",
            Self::NetworkUnreachable => "network is unreachable",
            Self::UnknownHost => "no such host",
            Self::ResolverFailed => "server misbehaving",
            Self::Timeout => "i/o timeout",
            Self::HandshakeTimeout => "TLS handshake timeout",
            Self::Reset => "connection reset",
            Self::Closed => "EOF",
            Self::Deadline => "deadline exceeded",
        }
    }

    /// Whether the name was not resolved, so that the server was never contacted.
    pub fn is_of_name(self) -> bool {
        matches!(self, Self::UnknownHost | Self::ResolverFailed)
    }
}

/// The host that a failed request was aimed at, if it was on this port.
pub fn host_on_port(message: &str, port: u16) -> Option<String> {
    let address = Target::in_message(message).address?;
    let (host, actual) = address.rsplit_once(':')?;
    (actual.parse::<u16>().ok()? == port).then(|| host.to_owned())
}

#[cfg(test)]
mod tests {
    use super::{Failure, host_on_port};

    #[test]
    fn the_innermost_failure_counts() {
        for (message, wanted) in [
            ("dial tcp 10.0.0.1:6443: connect: no route to host: context deadline exceeded", Some(Failure::NoRoute)),
            ("retry after EOF: dial tcp 10.0.0.1:6443: connect: connection refused", Some(Failure::Refused)),
            ("Get \"https://GEOFF.example.net/api\": context deadline exceeded", Some(Failure::Deadline)),
            ("nodes \"loom\" not found", None),
        ] {
            assert_eq!(Failure::read(message), wanted, "{message}");
        }
    }

    #[test]
    fn the_port_is_that_of_the_request() {
        assert_eq!(host_on_port("error dialing backend: dial tcp 10.0.0.2:10250: i/o timeout", 10250).as_deref(), Some("10.0.0.2"));
        assert_eq!(host_on_port("Post \"https://loom.shop.svc:443/check\": dial tcp 10.244.0.5:10250: i/o timeout", 10250), None);
    }
}
