//! Injects lasting faults and ends them, and keeps the list of faults in step with the cluster.
//!
//! Changes to nodes run one at a time. Each runs to its end in a task of its own, even if its caller is cancelled.

mod list;
mod unapplied;

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use bellwether_trace::NodeId;
use bellwether_wire::{RequestKind, ResponseKind};
use parking_lot::Mutex;
use serde_json::{Value, json};
use tokio::sync::Mutex as Turn;

use crate::error::Error;
use crate::fields::Values;
use crate::requests::{Armed, RegistryFault, RequestFault, Requests, Withdrawal};
use crate::target::{NodeFault, NodeView, Pending, Processes, Target};
use list::{Effect, Entry, List, is_down, stronger};

/// The faults of a cluster. The higher layers reach the cluster only through this [`Target`], so the list also notices
/// when a resume or an election ends a fault.
#[derive(Clone)]
pub(crate) struct Faults {
    target: Arc<dyn Target>,
    requests: Arc<Requests>,
    list: Arc<Mutex<List>>,
    turn: Arc<Turn<()>>,
}

/// Runs work to its end, even if the caller stops waiting for it.
pub(crate) async fn finish<T: Send + 'static>(
    work: impl Future<Output = Result<T, Error>> + Send + 'static,
) -> Result<T, Error> {
    let work: Pending<'static, T> = Box::pin(work);
    tokio::spawn(work).await.map_err(|error| Error::Unavailable(format!("the call did not finish: {error}")))?
}

impl Faults {
    pub(crate) fn new(target: Arc<dyn Target>, requests: Arc<Requests>) -> Faults {
        Faults { target, requests, list: Arc::default(), turn: Arc::default() }
    }

    /// The listed faults as JSON, oldest first.
    pub(crate) fn all(&self) -> Vec<Value> {
        self.list.lock().entries.iter().map(|(id, entry)| entry.show(*id)).collect()
    }

    pub(crate) fn get(&self, id: u64) -> Result<Value, Error> {
        Ok(self.list.lock().get(id)?.show(id))
    }

    /// A fault on requests with its id; by default the newest.
    pub(crate) fn armed(&self, id: Option<u64>) -> Result<(u64, Arc<Armed>), Error> {
        let list = self.list.lock();
        let newest = list.entries.iter().rfind(|(_, entry)| matches!(entry.effect, Effect::Requests(_)));
        let id = id.or(newest.map(|(id, _)| *id));
        let id = id.ok_or_else(|| Error::NotFound("there is no fault on requests".into()))?;
        match &list.get(id)?.effect {
            Effect::Requests(armed) => Ok((id, armed.clone())),
            Effect::Nodes(_) => {
                Err(Error::Refused(format!("fault {id} is on a node; only faults on requests have a count")))
            }
        }
    }

    /// A sentence for each listed fault that has not been applied to any request.
    pub(crate) fn warnings(&self) -> Vec<String> {
        self.warn_about(self.list.lock().entries.values())
    }

    fn warn_about<'a>(&self, entries: impl IntoIterator<Item = &'a Entry>) -> Vec<String> {
        let on_requests = entries.into_iter().filter_map(|entry| match &entry.effect {
            Effect::Requests(armed) => Some((&entry.values, armed.as_ref())),
            Effect::Nodes(_) => None,
        });
        let mut warnings = unapplied::warnings(on_requests, &self.requests);
        if !warnings.is_empty() && self.has_brokers_elsewhere() {
            warnings.iter_mut().for_each(|warning| warning.push_str(" It sees no requests to other processes."));
        }
        warnings
    }

    /// Whether the cluster has brokers that faults cannot reach.
    pub(crate) fn has_brokers_elsewhere(&self) -> bool {
        let own = self.nodes();
        self.brokers().iter().any(|broker| own.binary_search_by_key(&broker.id, |node| node.id).is_err())
    }

    pub(crate) fn any_on_nodes(&self) -> bool {
        let on_node = |entry: &Entry| matches!(&entry.effect, Effect::Nodes(parts) if !parts.is_empty());
        self.list.lock().entries.values().any(on_node)
    }

    /// The response for a one-off fault, which gets an id but is not listed.
    pub(crate) fn happened(&self, values: Values) -> Value {
        list::show(self.list.lock().take_id(), values, 0, false)
    }

    pub(crate) fn add_on_requests(&self, fault: RequestFault, values: Values) -> Result<Value, Error> {
        self.add_armed(|id| self.requests.add(id, fault), values)
    }

    pub(crate) fn add_on_registry(
        &self,
        fault: RequestFault,
        details: RegistryFault,
        values: Values,
    ) -> Result<Value, Error> {
        self.add_armed(|id| Ok(self.requests.add_on_registry(id, fault, details)), values)
    }

    pub(crate) fn add_withdrawal(&self, withdrawal: Withdrawal, values: Values) -> Result<Value, Error> {
        self.add_armed(|id| self.requests.permissions.withdraw(id, withdrawal), values)
    }

    fn add_armed(&self, arm: impl FnOnce(u64) -> Result<Arc<Armed>, Error>, values: Values) -> Result<Value, Error> {
        let mut list = self.list.lock();
        list.check_room()?;
        let armed = arm(list.next_id())?;
        Ok(self.insert(&mut list, Effect::Requests(armed), values))
    }

    /// Injects a fault on nodes. If one of its parts fails, the parts before it are healed.
    pub(crate) async fn add_on_nodes(&self, parts: Vec<(NodeId, NodeFault)>, values: Values) -> Result<Value, Error> {
        self.in_turn(|this| async move {
            this.list.lock().check_room()?;
            for (applied, (node, part)) in parts.iter().enumerate() {
                if let Err(error) = this.impose(*node, *part).await {
                    for (node, part) in parts.iter().take(applied) {
                        this.lift(*node, *part, None).await?;
                    }
                    return Err(error);
                }
            }
            Ok(this.insert(&mut this.list.lock(), Effect::Nodes(parts), values))
        })
        .await
    }

    /// Stops and starts a node. If it cannot start, as on a full disk, it is listed as stopped, so that clearing the
    /// faults starts it.
    pub(crate) async fn restart(&self, node: NodeId) -> Result<(), Error> {
        self.in_turn(|this| async move {
            this.impose(node, NodeFault::Stop).await?;
            let started = this.target.heal(node, NodeFault::Stop).await;
            let mut list = this.list.lock();
            if started.is_ok() {
                list.healed(node, NodeFault::Stop);
            } else if list.cover(node, NodeFault::Stop, None).is_none() {
                let mut values = Values::default();
                values.set("kind", "stop");
                values.set("node", node);
                this.insert(&mut list, Effect::Nodes(vec![(node, NodeFault::Stop)]), values);
            }
            started
        })
        .await
    }

    /// Ends a fault and removes it from the list. Doing so twice, or after a reset, is not an error.
    pub(crate) async fn clear(&self, id: u64) -> Result<Value, Error> {
        if !self.list.lock().has_issued(id) {
            return Err(Error::NotFound(format!("there is no fault {id}")));
        }
        let entry = self.remove(id).await?;
        Ok(with_warnings(show_removed(id, entry.as_ref()), self.warn_about(&entry)))
    }

    /// Ends all faults. A fault that cannot be ended stays listed, and does not keep the others from ending.
    pub(crate) async fn clear_all(&self) -> Result<Value, Error> {
        // End stops and kills last, so that a node starts with a working disk and network.
        let mut order: Vec<_> = self.list.lock().entries.iter().map(|(id, entry)| (entry.takes_down(), *id)).collect();
        order.sort_unstable();
        let mut cleared = BTreeMap::new();
        for (_, id) in order {
            cleared.insert(id, self.remove(id).await.map(|entry| (id, entry)));
        }
        let cleared: Vec<_> = cleared.into_values().collect::<Result<_, _>>()?;
        let faults: Vec<_> = cleared.iter().map(|(id, entry)| show_removed(*id, entry.as_ref())).collect();
        Ok(json!({"faults": faults, "warnings": self.warn_about(cleared.iter().flat_map(|(_, entry)| entry))}))
    }

    /// Resets the cluster, and warns about the faults that were never applied. The caller must keep new faults from
    /// being added meanwhile.
    pub(crate) async fn reset_and_warn(&self) -> Result<Vec<String>, Error> {
        let _turn = self.turn.lock().await;
        // Reset the cluster before releasing delayed requests, or they would reach the new, empty cluster. The faults
        // end even if the cluster is not ready in time.
        let outcome = self.target.reset().await;
        let removed = std::mem::take(&mut self.list.lock().entries);
        let warnings = self.warn_about(removed.values());
        self.requests.reset();
        outcome.map(|()| warnings)
    }

    async fn remove(&self, id: u64) -> Result<Option<Entry>, Error> {
        self.end(id).await?;
        Ok(self.list.lock().entries.remove(&id))
    }

    fn insert(&self, list: &mut List, effect: Effect, values: Values) -> Value {
        if let Some(removed) = list.make_room() {
            self.requests.remove(removed);
        }
        let id = list.take_id();
        let timer = values.duration("for_ms").map(|time| tokio::spawn(self.clone().end_after(id, time)).abort_handle());
        list.entries.entry(id).or_insert(Entry { values, effect, timer }).show(id)
    }

    async fn end_after(self, id: u64, time: Duration) {
        tokio::time::sleep(time).await;
        if let Err(error) = self.end(id).await {
            tracing::warn!("fault {id} is due to end, but stays in effect: {error}");
        }
    }

    fn effect(&self, id: u64) -> Option<Effect> {
        self.list.lock().entries.get(&id).map(|entry| entry.effect.clone())
    }

    async fn end(&self, id: u64) -> Result<(), Error> {
        let Some(Effect::Nodes(_)) = self.effect(id) else {
            self.requests.remove(id);
            return Ok(());
        };
        self.in_turn(|this| async move {
            // The change that held the lock before us may have ended this fault.
            let Some(Effect::Nodes(parts)) = this.effect(id) else { return Ok(()) };
            for (node, part) in parts {
                this.lift(node, part, Some(id)).await?;
            }
            if let Some(entry) = this.list.lock().entries.get_mut(&id) {
                entry.effect = Effect::Nodes(Vec::new());
            }
            Ok(())
        })
        .await
    }

    async fn impose(&self, node: NodeId, part: NodeFault) -> Result<(), Error> {
        let cover = self.list.lock().cover(node, part, None);
        self.target.apply(node, cover.map_or(part, |cover| stronger(cover, part))).await?;
        if is_down(part) {
            self.list.lock().healed(node, NodeFault::Pause);
        }
        Ok(())
    }

    /// Heals a part of fault `id`, unless another listed fault has the same effect. A slow disk falls back to the
    /// slowest remaining fault.
    async fn lift(&self, node: NodeId, part: NodeFault, id: Option<u64>) -> Result<(), Error> {
        let cover = self.list.lock().cover(node, part, id);
        match cover {
            Some(remaining @ NodeFault::DiskSlow(_)) => self.target.apply(node, remaining).await,
            Some(_) => Ok(()),
            None => self.target.heal(node, part).await,
        }
    }

    async fn in_turn<T, F>(&self, change: impl FnOnce(Faults) -> F) -> Result<T, Error>
    where
        T: Send + 'static,
        F: Future<Output = Result<T, Error>> + Send + 'static,
    {
        let turn = self.turn.clone().lock_owned().await;
        let change = change(self.clone());
        finish(async move {
            let _turn = turn;
            change.await
        })
        .await
    }
}

impl Target for Faults {
    fn nodes(&self) -> Vec<NodeView> {
        self.target.nodes()
    }

    fn brokers(&self) -> Vec<NodeView> {
        self.target.brokers()
    }

    fn processes(&self) -> Option<Processes> {
        self.target.processes()
    }

    fn is_whole(&self) -> bool {
        self.target.is_whole()
    }

    fn ask(&self, node: NodeId, versions: RangeInclusive<i16>, request: RequestKind) -> Pending<'_, ResponseKind> {
        self.target.ask(node, versions, request)
    }

    fn apply(&self, node: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(self.in_turn(move |this| async move { this.impose(node, fault).await }))
    }

    fn heal(&self, node: NodeId, fault: NodeFault) -> Pending<'_, ()> {
        Box::pin(self.in_turn(move |this| async move {
            this.target.heal(node, fault).await?;
            this.list.lock().healed(node, fault);
            Ok(())
        }))
    }

    fn jump(&self, by: Duration) -> Pending<'_, ()> {
        self.target.jump(by)
    }

    fn reset(&self) -> Pending<'_, ()> {
        Box::pin(async { self.reset_and_warn().await.map(drop) })
    }

    fn kept_topics(&self) -> Option<Vec<String>> {
        self.target.kept_topics()
    }
}

/// The JSON of a cleared fault. `entry` is `None` if another call removed it first.
fn show_removed(id: u64, entry: Option<&Entry>) -> Value {
    entry.map_or_else(|| json!({"id": id, "active": false}), |entry| entry.show(id))
}

fn with_warnings(mut response: Value, warnings: Vec<String>) -> Value {
    if let Value::Object(fields) = &mut response {
        fields.insert("warnings".into(), warnings.into());
    }
    response
}
