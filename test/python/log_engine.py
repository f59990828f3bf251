"""LogEngineWithUsers of test/fixtures/log-engine.ts in Python: engines can be written in any language of jsii."""

import jsii
from cdk8s import App, Chart, Duration, Size
from cdk8s_data import (
    Credentials,
    DataCluster,
    DataStorage,
    EngineContainer,
    EnginePort,
    EngineSpec,
    EngineStatefulSet,
    IClusterEngine,
    PortAccess,
    Replication,
)
from cdk8s_plus_27 import (
    ContainerProps,
    ContainerResources,
    Deployment,
    EnvValue,
    Handler,
    MemoryResources,
    Probe,
)

IMAGE = "registry.example.com/log:1.0.0"


@jsii.implements(IClusterEngine)
class LogEngine:
    def describe(self, request):
        peers = [request.pod_host("member", pod) for pod in request.pod_names("member")]
        cache = int(request.memory.to_mebibytes() if request.memory else 256) // 2
        env = {"ADMIN_PASSWORD": request.generated_password("admin")}
        users = [f"{one.user_name} {'r' if one.read_only else 'rw'} {one.password_file}\n" for one in request.clients]
        return EngineSpec(
            system="log",
            version="1.0.0",
            run_as_user=1000,
            credentials=Credentials.PASSWORD,
            tls_path="/tls",
            reloads_certificate=True,
            stateful_sets=[
                EngineStatefulSet(
                    name="member",
                    container=EngineContainer(
                        image=IMAGE,
                        env={"CACHE_MIB": EnvValue.from_value(str(cache)), **env},
                        files={"/etc/log/peers": "\n".join(peers)},
                        resources=ContainerResources(memory=MemoryResources(limit=Size.mebibytes(256))),
                        readiness=Probe.from_command(["/log", "caught-up"], timeout_seconds=Duration.seconds(5)),
                        pre_stop=Handler.from_command(["/log", "hand-over"]),
                    ),
                    ports=[EnginePort(name="log", container_port=7000, access=PortAccess.CLIENTS)],
                    data_path="/data",
                    replication=Replication.quorum(),
                    termination_grace_period=Duration.seconds(60),
                )
            ],
            setup_job=EngineContainer(
                image=IMAGE,
                command=["/log", "set-users", request.host, "/etc/log/users"],
                env=env,
                files={"/etc/log/users": "".join(users)},
            ),
            client_env={"LOG_URL": f"logs://{request.host}:7000"},
        )


app = App()
chart = Chart(app, "journal", namespace="orders")
journal = DataCluster(
    chart,
    "journal",
    engine=LogEngine(),
    replicas=3,
    storage=DataStorage.persistent(Size.gibibytes(1)),
    resources=ContainerResources(memory=MemoryResources(limit=Size.gibibytes(1))),
)
for name, read_only in [("web", False), ("reports", True)]:
    journal.admit_client(Deployment(chart, name, containers=[ContainerProps(image="web:1")]), read_only=read_only)
app.synth()
