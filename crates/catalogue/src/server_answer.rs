//! The grammar of the API server's errors as kubectl prints them: `Error from server (REASON): MESSAGE (VERB RESOURCE NAME)`.
//! Source: kubernetes/kubectl, `pkg/cmd/util/helpers.go`; kubernetes/apimachinery, `NewGenericServerResponse`.

/// Whether kubectl relays a response of the API server, which proves that the server is reachable.
pub fn is_answer(message: &str) -> bool {
    message.starts_with("Error from server")
}

/// The request that an error names at its end: `(get nodes.metrics.k8s.io)`, `( pods/log web)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request<'a> {
    verb: &'a str,
    /// With its group or subresource.
    resource: &'a str,
    name: &'a str,
}

impl<'a> Request<'a> {
    pub fn read(message: &'a str) -> Option<Self> {
        message.rsplit('(').find_map(|rest| {
            let mut words = rest.split([' ', ')']);
            let (verb, resource) = (words.next()?, words.next()?);
            matches!(verb, "" | "get" | "post" | "put" | "patch" | "delete").then_some(Self {
                verb,
                resource,
                name: words.next().unwrap_or_default(),
            })
        })
    }

    /// Whether the API server forwards it to a kubelet.
    pub fn is_for_kubelet(self) -> bool {
        matches!(self.resource, "pods/log" | "pods/exec" | "pods/attach" | "pods/portforward")
    }

    /// Whether the API server forwards it to a Service, whose name then has a scheme or a port: `http:heapster:`.
    pub fn is_for_service(self) -> bool {
        self.resource == "services" && self.name.contains(':')
    }

    /// Whether it reads a resource of a named API group.
    pub fn reads_group(self) -> bool {
        self.verb == "get" && self.resource.contains('.')
    }
}

#[cfg(test)]
mod tests {
    use super::Request;

    #[test]
    fn a_name_is_no_resource() {
        for (end, wanted) in [
            ("(get nodes.metrics.k8s.io)", Some((false, true))),
            ("(get nodes loom.example.net)", Some((false, false))),
            ("(the server has asked for credentials ( pods/log loom-0))", Some((true, false))),
            ("(Unauthorized)", None),
        ] {
            let message = format!("error: no answer {end}");
            assert_eq!(Request::read(&message).map(|it| (it.is_for_kubelet(), it.reads_group())), wanted, "{end}");
        }
    }
}
