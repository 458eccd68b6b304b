//! Programs that take a password in a short flag.

use crate::needles::Needles;

/// A program and its flags.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Program {
    /// A prefix of the program's name: `mysql` also matches `mysqladmin`.
    pub name: &'static str,
    /// The flags before the password.
    flags: &'static [&'static str],
}

/// The role of an argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Argument {
    /// The flag: the next argument is the password.
    Flag,
    /// Flag and password in one; the password begins at this byte.
    Attached(usize),
    /// Something else.
    Other,
}

/// `login` is the subcommand of docker, podman, helm, oc and az.
const ALL: [Program; 16] = [
    Program { name: "curl", flags: &["-u", "--user", "-U", "--proxy-user"] },
    Program { name: "mysql", flags: &["-p"] },
    Program { name: "mariadb", flags: &["-p"] },
    Program { name: "redis-cli", flags: &["-a"] },
    Program { name: "valkey-cli", flags: &["-a"] },
    Program { name: "sshpass", flags: &["-p"] },
    Program { name: "mongo", flags: &["-p"] },
    Program { name: "cqlsh", flags: &["-p"] },
    Program { name: "login", flags: &["-p"] },
    Program { name: "sqlcmd", flags: &["-P"] },
    Program { name: "ldap", flags: &["-w"] },
    Program { name: "etcdctl", flags: &["--user"] },
    Program { name: "openssl", flags: &["-k"] },
    Program { name: "secret set", flags: &["--value", "--body", "-b"] },
    Program { name: "put-parameter", flags: &["--value"] },
    Program { name: "secretsmanager", flags: &["--secret-string"] },
];

static NAMES: Needles = Needles::new(&[
    "curl",
    "mysql",
    "mariadb",
    "redis-cli",
    "valkey-cli",
    "sshpass",
    "mongo",
    "cqlsh",
    "login",
    "sqlcmd",
    "ldap",
    "etcdctl",
    "openssl",
    "secret set",
    "put-parameter",
    "secretsmanager",
]);

impl Program {
    /// The program that an argument names, with or without its path.
    pub(crate) fn from_argument(argument: &str) -> Option<Self> {
        let name = argument.rsplit('/').next().filter(|it| !it.contains([' ', ':', '=']))?;
        ALL.into_iter().find(|it| it.has_name(name))
    }

    /// The first program at or after `from`, and the offset of its arguments.
    pub(crate) fn next(text: &str, mut from: usize) -> Option<(Self, usize)> {
        while let Some(at) = NAMES.find(text.as_bytes(), from) {
            let before = text.get(..at).unwrap_or_default();
            let rest = text.get(at..).unwrap_or_default();
            // `svc/login`, `pod-login` and `http://web/login` are not programs.
            let alone =
                before.ends_with("bin/") || !before.ends_with(|c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.' | '/' | '='));
            let found = ALL.into_iter().find(|it| rest.starts_with(it.name)).filter(|_| alone);
            if let Some(program) = found {
                let more = rest.get(program.name.len()..).unwrap_or_default();
                let name = program.name.len()
                    + more.bytes().take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.')).count();
                if program.has_name(rest.get(..name).unwrap_or_default()) {
                    return Some((program, at + name));
                }
            }
            from = at + 4;
        }
        None
    }

    fn has_name(self, name: &str) -> bool {
        let more = name.strip_prefix(self.name);
        more.is_some_and(|it| it.is_empty() || self.name != "login" && it.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_'))
    }

    /// Whether the password may be a separate argument. `mysql -p shop` prompts for it, and `shop` is the database.
    fn takes_separate_argument(self) -> bool {
        !matches!(self.name, "mysql" | "mariadb")
    }

    /// Whether the user name precedes the password: `jane:password`.
    pub(crate) fn with_user(self) -> bool {
        matches!(self.name, "curl" | "etcdctl")
    }

    /// Whether the password may be attached to the flag. The flags of openssl are words, such as `-keyout`.
    pub(crate) fn attaches(self, flag: &str) -> bool {
        flag.len() == 2 && self.name != "openssl" && self.flags.contains(&flag)
    }

    /// Classifies an argument.
    pub(crate) fn argument(self, argument: &str) -> Argument {
        for flag in self.flags {
            match argument.strip_prefix(flag) {
                Some("") if self.takes_separate_argument() => return Argument::Flag,
                // `--value=x`, `-p=x`, `-px`, but not `-port`.
                Some(rest) if rest.starts_with('=') => return Argument::Attached(flag.len() + 1),
                Some(rest) if !rest.is_empty() && self.attaches(flag) => return Argument::Attached(flag.len()),
                _ => {}
            }
        }
        // `curl -sSu jane:password`
        let letters = argument.strip_prefix('-').and_then(|it| it.strip_suffix('u'));
        let joined = self.name == "curl" && letters.is_some_and(|it| it.len() < 6 && it.bytes().all(|byte| byte.is_ascii_alphabetic()));
        if joined { Argument::Flag } else { Argument::Other }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_program_is_found_by_its_name() {
        for program in ALL {
            assert_eq!(Program::next(&format!("$ {} x", program.name), 0), Some((program, program.name.len() + 2)));
        }
    }
}
