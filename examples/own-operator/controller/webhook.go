// Rejects invalid Caches that the schema can't detect, before they are created.
package main

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	cachev1 "example.com/cache-operator/api/v1"
)

// Validator rejects a Cache if another object has its name, because its Deployment or Service could not be created.
type Validator struct {
	client.Reader
}

// SetupWithManager registers the webhook at controller-runtime's default path, to which the construct Operator directs the API server.
func (v *Validator) SetupWithManager(manager ctrl.Manager) error {
	return ctrl.NewWebhookManagedBy(manager, &cachev1.Cache{}).WithValidator(v).Complete()
}

// ValidateCreate validates a new Cache. The webhook is only called for this operation.
func (v *Validator) ValidateCreate(ctx context.Context, cache *cachev1.Cache) (admission.Warnings, error) {
	for _, child := range []client.Object{&appsv1.Deployment{}, &corev1.Service{}} {
		err := v.Get(ctx, client.ObjectKeyFromObject(cache), child)
		if client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		if err == nil && !isOfACache(child, cache.Name) {
			return nil, taken(child)
		}
	}
	return nil, nil
}

// ValidateUpdate is never called.
func (v *Validator) ValidateUpdate(context.Context, *cachev1.Cache, *cachev1.Cache) (admission.Warnings, error) {
	return nil, nil
}

// ValidateDelete is never called.
func (v *Validator) ValidateDelete(context.Context, *cachev1.Cache) (admission.Warnings, error) {
	return nil, nil
}

// isOfACache returns whether an object belongs to a Cache with this name. If that Cache was deleted, the garbage collector also deletes the object.
func isOfACache(child metav1.Object, name string) bool {
	owner := metav1.GetControllerOf(child)
	return owner != nil && owner.Kind == "Cache" && owner.Name == name
}

func taken(child client.Object) error {
	return fmt.Errorf("there is a %T %s already that is not of this Cache: remove it, or name the Cache differently", child, child.GetName())
}
