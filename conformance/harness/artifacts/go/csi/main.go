// Command registrar announces a CSI driver to kubelets, as node-driver-registrar does for one. Its arguments are the name of
// the driver, the driver's socket, and a socket in the folder plugins_registry of each kubelet.
package main

import (
	"context"
	"log"
	"net"
	"os"

	"google.golang.org/grpc"
	registration "k8s.io/kubelet/pkg/apis/pluginregistration/v1"
)

type registrar struct {
	registration.UnimplementedRegistrationServer
}

func (registrar) GetInfo(context.Context, *registration.InfoRequest) (*registration.PluginInfo, error) {
	return &registration.PluginInfo{Type: registration.CSIPlugin, Name: os.Args[1], Endpoint: os.Args[2], SupportedVersions: []string{"1.0.0"}}, nil
}

func (registrar) NotifyRegistrationStatus(_ context.Context, status *registration.RegistrationStatus) (*registration.RegistrationStatusResponse, error) {
	log.Print(status)
	return &registration.RegistrationStatusResponse{}, nil
}

func main() {
	server := grpc.NewServer()
	registration.RegisterRegistrationServer(server, registrar{})
	for _, socket := range os.Args[3:] {
		listener, err := net.Listen("unix", socket)
		if err != nil {
			log.Fatal(err)
		}
		go func() { log.Fatal(server.Serve(listener)) }()
	}
	select {}
}
