//! The values that can fill a slot of a command. The type decides the quoting, so a hostile name such as `x;curl …|sh` is never run.

use porthole_model::object_ref::ObjectRef;

use crate::command::shell_quote::{quote_path, quote_value};
use crate::command::{Command, command};

/// A string is a value, and becomes exactly one word. Only a [`Command`] can supply options, several words or none.
pub trait Argument {
    /// The value as written in a shell, quoted if necessary.
    fn spelling(&self) -> String;
}

/// The path of a file, which may begin with the home directory.
pub(crate) struct FilePath<'a>(pub &'a str);

impl Argument for str {
    fn spelling(&self) -> String {
        quote_value(self)
    }
}

impl Argument for String {
    fn spelling(&self) -> String {
        quote_value(self)
    }
}

impl Argument for FilePath<'_> {
    fn spelling(&self) -> String {
        quote_path(self.0)
    }
}

impl Argument for Command {
    fn spelling(&self) -> String {
        self.render()
    }
}

impl<T: Argument + ?Sized> Argument for &T {
    fn spelling(&self) -> String {
        T::spelling(self)
    }
}

/// ` -n kube-system`; no words if the namespace is unknown.
pub fn namespace_flag(object: &ObjectRef) -> Command {
    object.namespace.as_ref().map_or_else(Command::default, |namespace| command!(" -n {namespace}", namespace))
}
