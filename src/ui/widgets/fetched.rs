//! A hook for a value that the worker computes for one component.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The value for `key`; `None` until it has arrived, or if `fetch` gives none. A late answer for an earlier key is never returned.
#[hook]
pub(crate) fn use_fetched<K, T, F, R>(key: K, fetch: F) -> Option<Rc<T>>
where
    K: Clone + PartialEq + 'static,
    T: 'static,
    F: FnOnce(K) -> R + 'static,
    R: Future<Output = Option<T>> + 'static,
{
    let answer = use_state(|| None::<(K, Rc<T>)>);
    let latest_request = use_mut_ref(|| 0_u32);
    let set_answer = answer.setter();
    use_effect_with(key.clone(), move |key| {
        *latest_request.borrow_mut() += 1;
        let (request, key) = (*latest_request.borrow(), key.clone());
        spawn_local(async move {
            let value = fetch(key.clone()).await;
            if *latest_request.borrow() == request {
                set_answer.set(value.map(|it| (key, Rc::new(it))));
            }
        });
    });
    answer.as_ref().filter(|(of, _)| *of == key).map(|(_, value)| value.clone())
}
