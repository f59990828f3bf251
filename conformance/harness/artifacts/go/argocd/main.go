// Command argocd contains the application controller and the repository server of Argo CD, and a Redis for their cache. The name by which it is started
// selects the component. The API server, the user interface and the notifications are not included.
package main

import (
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/alicebob/miniredis/v2"
	controller "github.com/argoproj/argo-cd/v3/cmd/argocd-application-controller/commands"
	repository "github.com/argoproj/argo-cd/v3/cmd/argocd-repo-server/commands"
)

func main() {
	if err := run(filepath.Base(os.Args[0])); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(name string) error {
	switch name {
	case "argocd-application-controller":
		return controller.NewCommand().Execute()
	case "argocd-repo-server":
		return repository.NewCommand().Execute()
	case "argocd-redis":
		return redis(os.Args[1])
	}
	return fmt.Errorf("got the name %s, expected argocd-application-controller, argocd-repo-server or argocd-redis", name)
}

// redis runs an in-memory Redis server until the process gets a signal.
func redis(address string) error {
	server := miniredis.NewMiniRedis()
	if err := server.StartAddr(address); err != nil {
		return err
	}
	stopped := make(chan os.Signal, 1)
	signal.Notify(stopped, syscall.SIGINT, syscall.SIGTERM)
	<-stopped
	server.Close()
	return nil
}
