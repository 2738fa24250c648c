//! A timed scenario for groups whose coordinator restarts, and must rebuild their state from its log.

use std::time::Duration;

use bellwether_client::{Member, MemberConfig, Protocol, ResponseError};
use bellwether_env::task::{self, JoinHandle};
use bellwether_env::time;
use tokio::sync::watch;

use super::{TOPIC, TimedScenario};
use crate::cluster::BROKERS;
use crate::expect::{Checked, expect};

const SESSION: Duration = Duration::from_secs(10);
pub(super) const SETTINGS: [(&str, &str); 2] =
    [("group.consumer.session.timeout.ms", "10000"), ("group.consumer.heartbeat.interval.ms", "1000")];

/// A member's epoch, or the error that stopped the member.
type State = Result<i32, Option<ResponseError>>;

struct Running {
    state: watch::Receiver<State>,
    task: JoinHandle<()>,
}

fn states(members: &[Running]) -> Vec<State> {
    members.iter().map(|member| *member.state.borrow()).collect()
}

impl TimedScenario<'_> {
    fn join(&self, protocol: Protocol) -> Running {
        let config = MemberConfig {
            group: format!("{protocol:?}"),
            topic: TOPIC.into(),
            protocol,
            instance: None,
            session_timeout: SESSION,
            rebalance_timeout: Duration::from_secs(3),
            heartbeat: Duration::from_secs(1),
        };
        let (mut member, (report, state)) = (Member::new(&self.client, config), watch::channel(Ok(0)));
        let task = task::spawn(async move {
            while report.borrow().is_ok() {
                time::sleep_until(member.due()).await;
                let failure = member.beat().await.err().filter(|error| !error.is_retriable());
                report.send_modify(|state| *state = failure.map_or(Ok(member.epoch()), |e| Err(e.broker_error())));
            }
        });
        Running { state, task }
    }

    /// Restarts the brokers in turn, so that each coordinator moves at least once. Then waits for `seconds`.
    async fn restart_brokers(&mut self, seconds: u64) -> Checked {
        for node in 1..=BROKERS {
            self.cluster.shut_down(node).await?;
            self.cluster.start(node);
            time::sleep(Duration::from_secs(2)).await;
        }
        time::sleep(Duration::from_secs(seconds)).await;
        Ok(())
    }

    /// After a reload, a group keeps its epoch. A member that died meanwhile still times out, and a classic group that
    /// exceeds a lowered `group.max.size` loses a member.
    pub(super) async fn reload_groups(&mut self) -> Checked {
        for protocol in [Protocol::Consumer, Protocol::Classic] {
            self.client.committed(&format!("{protocol:?}"), TOPIC, 1).await?;
            let mut members: Vec<Running> = (0..4).map(|_| self.join(protocol)).collect();
            time::sleep(SESSION).await;
            let before = states(&members);
            self.restart_brokers(SESSION.as_secs() + 2).await?;
            expect("the list of epochs after a restart", &states(&members), &before)?;

            members.remove(0).task.abort();
            self.restart_brokers(SESSION.as_secs() + 5).await?;
            let next = before[1..].iter().map(|state| state.map(|epoch| epoch + 1)).collect();
            expect("the list of epochs after the loss of a member", states(&members), next)?;

            if protocol == Protocol::Classic {
                self.cluster.set("group.max.size", "2");
                self.restart_brokers(SESSION.as_secs()).await?;
                let errors = states(&members).into_iter().filter_map(Result::err).collect();
                expect(
                    "the list of errors under a lower limit",
                    errors,
                    vec![Some(ResponseError::GroupMaxSizeReached)],
                )?;
            }
            members.iter().for_each(|member| member.task.abort());
        }
        Ok(())
    }
}
