//! The grammar of the kubelet's events about probes. Source: kubernetes/kubernetes, `pkg/kubelet/prober` and `pkg/probe`.

/// The kinds of probes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Probe {
    Startup,
    Liveness,
    Readiness,
}

/// What a program answered to a probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// An HTTP status that counts as a failure.
    Status(u16),
    /// A TLS record, to a request without TLS.
    Tls,
    /// Another protocol, to an HTTP/1.1 request.
    NotHttp,
    /// Another protocol, to a gRPC request.
    NotGrpc,
}

impl Probe {
    /// The probe of that name, in either case.
    pub fn named(name: &str) -> Option<Self> {
        let all = [("startup", Self::Startup), ("liveness", Self::Liveness), ("readiness", Self::Readiness)];
        all.into_iter().find(|(word, _)| name.eq_ignore_ascii_case(word)).map(|(_, probe)| probe)
    }

    /// The probe of an `Unhealthy` event: `Liveness probe failed: …`.
    pub fn that_failed(message: &str) -> Option<Self> {
        Self::named(message.split(' ').next()?)
    }

    /// The probe of a `Killing` event: `Container web failed liveness probe, will be restarted`.
    pub fn that_killed(message: &str) -> Option<Self> {
        let (before, _) = message.rsplit_once(" probe")?;
        Self::named(before.rsplit_once(" failed ")?.1)
    }
}

/// The answer in an `Unhealthy` event; `None` if there was none, or it is the output of a command.
pub fn answer(message: &str) -> Option<Answer> {
    if let Some((_, rest)) = message.split_once("statuscode: ") {
        return rest.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok().map(Answer::Status);
    }
    // Go's net/http quotes the bytes that it got, and a TLS alert begins with these two.
    if let Some((_, bytes)) = message.split_once("malformed HTTP") {
        return Some(if bytes.contains("\\x15\\x03") { Answer::Tls } else { Answer::NotHttp });
    }
    message.contains("http2: frame too large").then_some(Answer::NotGrpc)
}

#[cfg(test)]
mod tests {
    use super::{Answer, Probe, answer};

    #[test]
    fn the_name_of_a_container_is_no_probe() {
        assert_eq!(Probe::that_killed("Container probe failed startup probe, will be restarted"), Some(Probe::Startup));
        assert_eq!(Probe::that_killed("Stopping container probe"), None);
    }

    #[test]
    fn answers() {
        for (result, wanted) in [
            ("HTTP probe failed with statuscode: 503", Some(Answer::Status(503))),
            (r#"malformed HTTP response "\x15\x03\x01""#, Some(Answer::Tls)),
            (r#"malformed HTTP response "+OK""#, Some(Answer::NotHttp)),
            ("dial tcp 10.244.0.5:80: i/o timeout", None),
        ] {
            assert_eq!(answer(&format!("Readiness probe failed: {result}")), wanted, "{result}");
        }
    }
}
