//! `POST /faults`: what each kind does with its fields.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use bellwether_core::{Operation, ResourceKind};
use bellwether_trace::NodeId;
use serde_json::Value;

use super::ControlService;
use crate::admin::{Key, Members, Until};
use crate::error::Error;
use crate::fields::{Kind, OnAccess, OnCluster, OnNode, OnRequest, Values};
use crate::names::{parse_api, parse_error};
use crate::requests::{Action, RegistryFault, RequestFault, STORE_ERROR, Selector, When, Withdrawal, Withdrawn};
use crate::spelling::quote;
use crate::target::{NodeFault, Party, Target as _};

/// A killed broker can register again only when its old session has ended, which may need a new controller first.
const RESTART_TIMEOUT: Duration = Duration::from_secs(30);

impl ControlService {
    pub(crate) async fn inject(self: Arc<Self>, kind: Kind, values: Values) -> Result<Value, Error> {
        let fault = self.carry_out(kind, values).await?;
        self.requests.note(described(&fault));
        Ok(fault)
    }

    async fn carry_out(&self, kind: Kind, mut values: Values) -> Result<Value, Error> {
        if let Some(node) = values.get("node") {
            self.check_node(node)?;
        }
        match kind {
            Kind::Request(_) | Kind::Access(_)
                if self.admin.controllers().iter().map(|node| node.id).eq(self.node_ids()) =>
            {
                return Err(Error::Refused("this process is only a controller: it gets no requests of clients".into()));
            }
            Kind::Request(kind) => return self.faults.add_on_requests(request_fault(kind, &values)?, values),
            Kind::Access(kind) => return self.faults.add_withdrawal(withdrawal(kind, &values)?, values),
            Kind::Registry(_) if !self.serves_registry() => {
                return Err(Error::Refused("this fault needs a broker started with --schema-registry".into()));
            }
            Kind::Registry(kind) => {
                return self.faults.add_on_registry(request_fault(kind, &values)?, registry_fault(&values)?, values);
            }
            Kind::Node(kind) => {
                let nodes = match values.get::<String>("rack") {
                    Some(rack) => self.choose_rack(&rack, &mut values)?,
                    None => vec![self.choose_node(&mut values).await?],
                };
                let parts = self.parts(kind, &nodes, &values)?;
                let on_each = nodes.iter().flat_map(|node| parts.iter().map(|part| (*node, *part)));
                return self.faults.add_on_nodes(on_each.collect(), values).await;
            }
            Kind::Restart => {
                let node = self.choose_node(&mut values).await?;
                self.faults.restart(node).await?;
                let limit = values.duration("timeout_ms").unwrap_or(RESTART_TIMEOUT);
                self.admin.wait(&Until::Ready { node: Some(node) }, limit).await?;
            }
            Kind::Resume => self.faults.heal(self.choose_node(&mut values).await?, NodeFault::Pause).await?,
            Kind::Cluster(kind) => self.on_cluster(kind, &mut values).await?,
        }
        Ok(self.faults.happened(values))
    }

    fn node_ids(&self) -> Vec<NodeId> {
        self.faults.nodes().iter().map(|node| node.id).collect()
    }

    fn check_node(&self, node: NodeId) -> Result<(), Error> {
        match self.node_ids() {
            ids if ids.contains(&node) => Ok(()),
            _ if self.faults.brokers().iter().any(|broker| broker.id == node) => Err(Error::elsewhere(node)),
            ids => Err(Error::NotFound(format!("there is no node {node}; the nodes are {ids:?}"))),
        }
    }

    /// Finds the node that the fields choose, and adds it to them.
    async fn choose_node(&self, values: &mut Values) -> Result<NodeId, Error> {
        values.at_most_one_of(&["node", "topic", "group", "transactional_id"])?;
        values.only_with("partition", "topic")?;
        let ids = self.node_ids();
        let only = ids.first().copied().filter(|_| ids.len() == 1);
        // If the only node is the only broker, it is every leader and every coordinator.
        let sole = only.filter(|only| self.faults.brokers().iter().map(|broker| broker.id).eq([*only]));
        let found = if let Some(topic) = values.text("topic") {
            self.leader_or_first_replica(topic, values.get("partition").unwrap_or(0)).await
        } else if let Some(key) = key(values).filter(|_| sole.is_none()) {
            self.admin.coordinator(&key).await
        } else {
            let choose = format!("choose one of the nodes {ids:?} with 'node', 'topic', 'group' or 'transactional_id'");
            values.get("node").or(only).ok_or(Error::Invalid(choose))
        };
        let node = match (found, sole) {
            // The only broker is down, so it cannot say who leads. There is no other candidate.
            (Err(Error::Unavailable(_)), Some(sole)) => sole,
            (found, _) => found?,
        };
        self.check_node(node)?;
        values.set("node", node);
        Ok(node)
    }

    /// Finds the nodes of a rack, and adds them to the fields.
    fn choose_rack(&self, rack: &str, values: &mut Values) -> Result<Vec<NodeId>, Error> {
        values.at_most_one_of(&["rack", "node", "topic", "group", "transactional_id"])?;
        values.only_with("partition", "topic")?;
        let all = self.faults.nodes();
        let members = Vec::from_iter(all.iter().filter(|node| node.rack.as_deref() == Some(rack)).map(|node| node.id));
        if members.is_empty() {
            let racks = Vec::from_iter(BTreeSet::from_iter(all.into_iter().filter_map(|node| node.rack)));
            let known = match racks.is_empty() {
                true => "only the nodes of a broker have racks, and get them from bellwether.racks".to_owned(),
                false => format!("the racks are {}", racks.join(", ")),
            };
            return Err(Error::NotFound(format!("there is no rack {}; {known}", quote(rack))));
        }
        values.set("nodes", members.clone());
        Ok(members)
    }

    async fn leader_or_first_replica(&self, topic: &str, partition: i32) -> Result<NodeId, Error> {
        match self.admin.leader(topic, partition).await {
            Err(leaderless @ Error::Unavailable(_)) => {
                let topics = self.admin.state().await.topics.into_iter().filter(|view| view.name == topic);
                let found = topics.flat_map(|view| view.partitions).find(|view| view.partition == partition);
                found.and_then(|view| view.leader.or(view.replicas.first().copied())).ok_or(leaderless)
            }
            leader => leader,
        }
    }

    /// What the fault does to each of these nodes.
    fn parts(&self, kind: OnNode, nodes: &[NodeId], values: &Values) -> Result<Vec<NodeFault>, Error> {
        Ok(match kind {
            OnNode::Stop => vec![NodeFault::Stop],
            OnNode::Kill if values.flag("lose_disk") && values.flag("lose_unflushed") => {
                return Err(Error::Invalid("lose_disk and lose_unflushed exclude each other".into()));
            }
            OnNode::Kill if values.flag("lose_disk") => vec![NodeFault::LostDisk],
            OnNode::Kill if values.flag("lose_unflushed") => vec![NodeFault::PowerCut],
            OnNode::Kill => vec![NodeFault::Kill],
            OnNode::Pause => vec![NodeFault::Pause],
            OnNode::DiskFull => vec![NodeFault::DiskFull],
            OnNode::DiskSlow => vec![NodeFault::DiskSlow(ms(values)?)],
            OnNode::Cut => {
                let cuts = |party| match values.text("direction") {
                    Some("in") => vec![NodeFault::CutFrom(party)],
                    Some("out") => vec![NodeFault::CutTo(party)],
                    _ => vec![NodeFault::CutFrom(party), NodeFault::CutTo(party)],
                };
                self.parties(nodes, values)?.into_iter().flat_map(cuts).collect()
            }
        })
    }

    fn parties(&self, nodes: &[NodeId], values: &Values) -> Result<Vec<Party>, Error> {
        if let Some(ids) = values.get::<BTreeSet<NodeId>>("from") {
            if let Some(node) = nodes.iter().find(|node| ids.contains(node)) {
                return Err(Error::Invalid(format!("node {node} cannot be cut from itself")));
            }
            return ids.into_iter().map(|id| self.check_node(id).map(|()| Party::Node(id))).collect();
        }
        let others: Vec<_> = self
            .faults
            .brokers()
            .iter()
            .map(|broker| broker.id)
            .filter(|id| !nodes.contains(id))
            .map(Party::Node)
            .collect();
        match values.text("from") {
            Some("nodes") if others.is_empty() => Err(Error::Refused("there are no other nodes to cut from".into())),
            Some("nodes") => Ok(others),
            Some("all") => Ok([others, vec![Party::Clients]].concat()),
            _ => Ok(vec![Party::Clients]),
        }
    }

    /// Carries out a fault on the cluster, and adds its result to the fields.
    async fn on_cluster(&self, kind: OnCluster, values: &mut Values) -> Result<(), Error> {
        match kind {
            OnCluster::Elect => {
                let (topic, partition) = (values.need::<String>("topic")?, values.get("partition").unwrap_or(0));
                let leader = self.admin.elect(&topic, partition, values.get("leader"), values.flag("unclean")).await?;
                values.set("leader", leader);
                values.set("node", leader);
            }
            OnCluster::MoveCoordinator => {
                values.at_most_one_of(&["group", "transactional_id"])?;
                let missing = || Error::Invalid("move-coordinator needs 'group' or 'transactional_id'".into());
                let to = self.admin.move_coordinator(&key(values).ok_or_else(missing)?, values.get("to")).await?;
                values.set("to", to);
                values.set("node", to);
            }
            OnCluster::EndSession => self.end_session(values).await?,
            OnCluster::Jump => {
                self.faults.jump(ms(values)?).await?;
                if self.faults.has_brokers_elsewhere() {
                    values.set("warnings", ["The jump has not moved the clocks of the nodes in other processes."]);
                }
            }
        }
        Ok(())
    }

    async fn end_session(&self, values: &mut Values) -> Result<(), Error> {
        values.at_most_one_of(&["group", "node"])?;
        values.at_most_one_of(&["member", "client_id", "node"])?;
        if let Some(node) = values.get("node") {
            return self.admin.end_broker_session(node).await;
        }
        let group = values.text("group").ok_or_else(|| Error::Invalid("end-session needs 'group' or 'node'".into()))?;
        let chosen = values.get("member").map(Members::Id).or(values.get("client_id").map(Members::Client));
        let ended = self.admin.end_sessions(group, &chosen.unwrap_or(Members::All)).await?;
        values.set("members", ended);
        Ok(())
    }
}

/// A listed fault on one line.
pub(super) fn described(fault: &Value) -> String {
    let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let [id, kind] = ["id", "kind"].map(|name| fault.get(name).map(text).unwrap_or_default());
    let fields = fault.as_object().into_iter().flatten();
    let fields = fields.filter(|(name, _)| !["id", "kind", "struck", "active", "warnings"].contains(&name.as_str()));
    fields.fold(format!("fault {id}: {kind}"), |line, (name, value)| format!("{line} {name}={}", text(value)))
}

fn request_fault(kind: OnRequest, values: &Values) -> Result<RequestFault, Error> {
    let when = if values.text("when") == Some("after") { When::After } else { When::Before };
    Ok(RequestFault {
        action: match kind {
            // A fault on the registry has a code of its own instead.
            OnRequest::Error => Action::Error(values.text("error").map_or(Ok(0), parse_error)?, when),
            OnRequest::Delay => Action::Delay(ms(values)?, when),
            OnRequest::Throttle => Action::Throttle(ms(values)?),
            OnRequest::Drop => Action::Drop(when),
            OnRequest::Hang => Action::Hang(when),
            OnRequest::Count => Action::Count,
        },
        selector: Selector {
            api: values.text("api").map(parse_api).transpose()?,
            client_id: values.get("client_id"),
            topic: values.get("topic"),
            partition: values.get("partition"),
            group: values.get("group"),
            transactional_id: values.get("transactional_id"),
            node: values.get("node"),
        },
        times: values.get("times"),
        from_request: values.get("from_request").unwrap_or(1),
        probability: values.get("probability").unwrap_or(1.0),
        seed: values.get("seed").unwrap_or(0),
    })
}

fn registry_fault(values: &Values) -> Result<RegistryFault, Error> {
    let code = values.get("code").unwrap_or(STORE_ERROR);
    if (600..40_000).contains(&code) {
        return Err(Error::Invalid(format!(
            "'code' is an HTTP status such as 503, or one with two more digits, not {code}"
        )));
    }
    Ok(RegistryFault { method: values.get("method"), subject: values.get("subject"), path: values.get("path"), code })
}

fn withdrawal(kind: OnAccess, values: &Values) -> Result<Withdrawal, Error> {
    let resources = [
        ("topic", ResourceKind::Topic),
        ("group", ResourceKind::Group),
        ("transactional_id", ResourceKind::TransactionalId),
    ];
    values.at_most_one_of(&resources.map(|(field, _)| field))?;
    let resource = resources.into_iter().find_map(|(field, kind)| Some((kind, values.get(field)?)));
    let what = match kind {
        OnAccess::Credential => Withdrawn::Credential,
        OnAccess::Permission => Withdrawn::Permission(resource, values.get::<Operation>("operation")),
    };
    let user = values.text("user").map(|user| user.strip_prefix("User:").unwrap_or(user).to_owned());
    Ok(Withdrawal { user, what })
}

fn key(values: &Values) -> Option<Key> {
    values.get("group").map(Key::Group).or(values.get("transactional_id").map(Key::Transaction))
}

fn ms(values: &Values) -> Result<Duration, Error> {
    values.need("ms").map(Duration::from_millis)
}
